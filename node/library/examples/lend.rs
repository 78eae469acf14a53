use allod::{Node, api::*};

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let folder = tempfile::tempdir()?;
    let ana_node = Node::builder(folder.path().join("ana")).create("Ana");
    let ana_node = ana_node.start().await?;
    let shop_node = Node::builder(folder.path().join("shop")).create_company("Shop");
    let shop_node = shop_node.listen("/ip4/127.0.0.1/tcp/0").start().await?;
    let (ana, shop) = (ana_node.client(), shop_node.client());

    // The shop invites, Ana accepts, and both confirm that they see the same six words.
    let invited = shop.call(Invite::new()).await?;
    let at_ana = ana.call(AcceptInvitation::new(invited.invitation)).await?;
    let at_shop = shop.call(ShowPairing::new(invited.id)).await?;
    let same = at_ana.words == at_shop.words;
    shop.call(ConfirmPairing::new(&at_shop.id, same)).await?;
    ana.call(ConfirmPairing::new(&at_ana.id, same)).await?;
    let paired = ShowPairing::new(&at_ana.id).seen(PairingState::Waiting);
    ana.call(paired).await?;

    // Ana stores a record of her own kind, `bike`, and lends one of its fields.
    let frame = SetItemJson::new("bike/red/frame_cm", 54);
    let lock = SetItemJson::new("bike/red/lock_code", "7291");
    ana.call(SetFields::new(vec![frame, lock])).await?;
    let lend = Lend::new("Shop", ["bike/red/frame_cm"], "service");
    let loan = ana.call(lend).await?;

    let read = || shop.call(ReadFields::new(["bike/red/frame_cm"]).from("Ana"));
    println!("The shop reads {}", read().await?.items[0].value);

    ana.call(RevokeGrant::new(loan.grant)).await?;
    let refusal = read().await.err().ok_or("the shop can still read")?;
    println!("Now it is refused: {refusal}");

    ana_node.stop().await?;
    Ok(shop_node.stop().await?)
}
