//! Tests of requests and answers.

use super::*;

#[tokio::test]
async fn a_pairing_and_a_session_request_are_answered_over_tcp_and_over_quic() {
    for transport in [TCP, QUIC] {
        let (mut alice, out, mut shop, back) = linked(transport).await;
        for (channel, size) in [
            (Channel::Pair, 4000),
            (Channel::Session, 100_000),
            (Channel::Session, 0),
        ] {
            shop.protect(back).await;
            let outbound_id = alice.request(out, channel, vec![1; size]).await;
            let (link, exchange, came_over, bytes) = shop.asked().await;
            assert_eq!((link, came_over, bytes), (back, channel, vec![1; size]));
            shop.answer(exchange, vec![2; size]).await;
            assert_eq!(alice.result(outbound_id).await, Ok(vec![2; size]));
        }

        let outbound_id = shop.request(back, Channel::Session, vec![3]).await;
        let (_, exchange, _, bytes) = alice.asked().await;
        alice.answer(exchange, bytes).await;
        assert_eq!(
            shop.result(outbound_id).await,
            Ok(vec![3]),
            "and in the other direction over the same link"
        );
    }
}

#[tokio::test]
async fn the_last_answer_of_a_pairing_arrives_although_the_link_is_closed_at_once() {
    for transport in [TCP, QUIC] {
        let (mut alice, out, mut shop, back) = linked(transport).await;
        let outbound_id = alice.request(out, Channel::Pair, vec![1]).await;
        let (_, exchange, _, _) = shop.asked().await;
        shop.answer(exchange, vec![2]).await;
        shop.send(NetworkCommand::Close { link: back }).await;
        assert_eq!(alice.result(outbound_id).await, Ok(vec![2]), "{transport}");
        alice.link_down(out).await;
    }
}
