"""Writes countries.txt to the standard output.

It needs the PyPI package google-i18n-address for libaddressinput's facts, Debian's iso-codes for the
three-letter codes, and Node.js for CLDR's names.
"""

import json
import pathlib
import re
import subprocess

import i18naddress

HEADER = """\
# How each country writes an address. make_countries.py writes this file.
#
# The layouts, required lines, capitals and names of lines are facts from the address data of Google's libaddressinput
# (https://github.com/google/libaddressinput), Copyright Google LLC, under CC BY 4.0
# (https://creativecommons.org/licenses/by/4.0/). They were selected and rewritten in the form below.
# The names are from the Unicode CLDR, Copyright Unicode, Inc., under the Unicode License v3
# (https://www.unicode.org/license.txt). The codes are those of ISO 3166-1.
#
# Columns: code; English name; French name; other names; layout; layout in Latin letters, where that differs;
# required lines; lines in capitals; names of lines, where they are not the usual ones.
# In a layout, / ends a line, and small letters stand for: n name, o organisation, a street, d neighbourhood, c city,
# r region, p postcode. % is a slash. Everything else is printed as it is. No layout means that none is known.
"""
LETTERS = {"N": "n", "O": "o", "A": "a", "D": "d", "C": "c", "S": "r", "Z": "p", "X": "", "n": "/"}
USUAL_NAMES = {"zip_name_type": "postal", "locality_name_type": "city", "state_name_type": "province"}
# Names that people type, beyond those of the sources.
ALSO = {
    "GB": ["UK", "Great Britain", "Grande-Bretagne", "England", "Angleterre", "Scotland", "Écosse", "Wales",
           "Pays de Galles", "Northern Ireland", "Irlande du Nord"],
    "NL": ["Holland", "Hollande"],
    "CH": ["Svizzera"],
    "CZ": ["République tchèque"],
    "TR": ["Turkey"],
    "CI": ["Ivory Coast"],
    "AE": ["UAE"],
}
NAMES = """
const name = (lang, code, style) => new Intl.DisplayNames(lang, {type: "region", style}).of(code);
const own = code => new Intl.Locale("und-" + code).maximize().language;
const foreign = code => [own(code), "de", "es", "it"].map(lang => name(lang, code));
const names = code => [name("en", code), name("fr", code), name("en", code, "short"), ...foreign(code)];
console.log(JSON.stringify(process.argv.slice(1).map(names)));
"""


def layout(pattern):
    text = re.sub("%(.)", lambda match: LETTERS[match[1]], pattern.replace("/", "\0"))
    return "/".join(line.strip() for line in text.split("/") if line.strip()).replace("\0", "%")


def letters(codes):
    return "".join(sorted(LETTERS[code] for code in codes))


def main():
    folder = pathlib.Path(i18naddress.__file__).parent / "data"
    facts = {path.stem.upper(): json.loads(path.read_text())[path.stem.upper()] for path in folder.glob("??.json")}
    usual = facts.pop("ZZ")
    iso = json.loads(pathlib.Path("/usr/share/iso-codes/json/iso_3166-1.json").read_text())["3166-1"]
    iso = {country["alpha_2"]: country for country in iso}
    codes = sorted(facts)

    print(HEADER, end="")
    for code, names in zip(codes, json.loads(subprocess.check_output(["node", "-e", NAMES, *codes]))):
        own = facts[code]
        english, french, *others = names
        others += [iso.get(code, {}).get(key, "") for key in ["alpha_3", "common_name"]] + ALSO.get(code, [])
        others += {"US": ["United States of America"], "CZ": ["Czech Republic"]}.get(code, []) + [own["name"].title()]
        # Guernsey and Jersey share "Channel Islands", so it names neither.
        seen = {"", "channel islands", code.lower(), english.lower(), french.lower()}
        others = [name for name in others if name.lower() not in seen and not seen.add(name.lower())]

        # Mozambique's layout has no space between the city and the province.
        native = layout(own.get("fmt", "")).replace("p cr", "p c r")
        latin = layout(own.get("lfmt", ""))
        line_names = [own[key] for key, name in USUAL_NAMES.items() if own.get(key, name) != name]
        print(";".join([
            code, english, french, "|".join(others), native, "" if latin == native else latin,
            letters(own.get("require", usual["require"])), letters(own.get("upper", usual["upper"])),
            " ".join(line_names),
        ]))


main()
