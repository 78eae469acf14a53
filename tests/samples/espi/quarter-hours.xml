<?xml version="1.0" encoding="UTF-8"?>
<feed xmlns="http://www.w3.org/2005/Atom">
  <entry>
    <link rel="self" href="UsagePoint/7"/>
    <link rel="related" href="UsagePoint/7/MeterReading"/>
    <content><UsagePoint xmlns="http://naesb.org/espi"><ServiceCategory><kind>0</kind></ServiceCategory></UsagePoint></content>
  </entry>
  <entry>
    <link rel="up" href="UsagePoint/7/MeterReading"/>
    <link rel="related" href="UsagePoint/7/MeterReading/1/IntervalBlock"/>
    <link rel="related" href="ReadingType/2"/>
    <content><MeterReading xmlns="http://naesb.org/espi"/></content>
  </entry>
  <entry>
    <link rel="self" href="ReadingType/2"/>
    <content>
      <ReadingType xmlns="http://naesb.org/espi">
        <currency>840</currency><flowDirection>1</flowDirection><powerOfTenMultiplier>0</powerOfTenMultiplier><uom>72</uom>
      </ReadingType>
    </content>
  </entry>
  <entry>
    <link rel="up" href="UsagePoint/7/MeterReading/1/IntervalBlock"/>
    <content>
      <IntervalBlock xmlns="http://naesb.org/espi">
        <interval><duration>3600</duration><start>1772341200</start></interval>
        <IntervalReading><cost>2130</cost><timePeriod><duration>900</duration><start>1772341200</start></timePeriod><value>142</value></IntervalReading>
        <IntervalReading><cost>1965</cost><timePeriod><duration>900</duration><start>1772342100</start></timePeriod><value>131</value></IntervalReading>
        <IntervalReading><cost>7500</cost><timePeriod><duration>900</duration><start>1772343000</start></timePeriod><value>500</value></IntervalReading>
        <IntervalReading><cost>0</cost><timePeriod><duration>900</duration><start>1772343900</start></timePeriod><value>0</value></IntervalReading>
      </IntervalBlock>
    </content>
  </entry>
</feed>
