settings:
  name: Nordlicht Outdoor
  zone: Europe/Berlin
  limit: 3
  break_reasons: [Lunch, Training]
  invitation_inbox: Shop

pools:
  - name: Everybody

queues:
  - name: Billing
    pool: Everybody
    first_reply: off
    fallback: Support
    required_attributes: [order]
  - name: Köln
    pool: Everybody
    overflow:
      - {queue: Support, after: 90s}
      - {queue: Billing, when: closed}
  - name: Support
    pool: Everybody
    priority: 10
    greeting: |-
      Hello {{customer.first_name|there}}!

      [de]
      Hallo!
    offer: 45s
    reply: 3m
    fallback: Billing
    hours:
      zone: Europe/Berlin
      week:
        mon: ["09:00-12:30", "13:00-17:00"]
        sat: ["22:00-06:00"]
      holidays:
        - {date: "2026-12-24", name: Christmas Eve, hours: ["09:00-12:00"]}
        - "2026-12-25"

inboxes:
  - name: Shop
    style: live_return
    queue: Support
    bot: Robin
    origins: ["https://shop.example"]
    close_after: immediately
    brand: "#0b6c80"
    proactive: Can we help?
    proactive_agent: marta
    form: [name, order]
    topics:
      - {name: Invoices, queue: Billing, priority: high, skills: [{name: German, level: 3}]}

roles: []

agents:
  - name: Adam
    login: adam
    role: administrator
  - name: Marta Kowalczyk
    login: marta
    email: marta@shop.example
    role: agent
    queues:
      - Support
      - {queue: Köln, rank: 2}
    skills:
      - {name: German, level: 4}
      - Tents
    limit: 0

teams:
  - name: Early shift
    members: [marta]
    supervisors: [adam]

labels:
  - name: "007"
  - name: Refund
    color: red

attributes:
  - key: order
    name: Order number
    type: text
    subject: conversation

mail_accounts:
  - inbox: Shop
    smtp:
      host: smtp.shop.example
      user: help
      password: ${SHOP_SMTP_PASSWORD}
      from: help@shop.example
    push:
      secret: ${SHOP_PUSH_SECRET}
      checked_by: mx.shop.example

identity_keys:
  - inbox: Shop
    secret: ${SHOP_SECRET}

bots:
  - name: Robin
    model:
      url: "https://model.test/v1"
      name: small
      key: ${ROBIN_MODEL_KEY}

rules:
  - name: Refunds first
    on: started
    all:
      - {field: text, op: contains, value: refund}
      - {field: inbox, op: is, value: Shop}
    actions:
      - {do: add_label, value: Refund}
      - {do: require_skill, value: German}
      - {do: transfer, value: Billing}
  - name: Late
    on: customer_message
    after: 2h
    any:
      - {field: label, op: present, value: "false"}
    actions:
      - {do: notify, value: supervisors}
      - {do: notify, value: marta}

policies:
  - name: Billing
    all:
      - {field: queue, op: is, value: Billing}
    resolve: 2d
