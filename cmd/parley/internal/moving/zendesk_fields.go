package moving

// zendeskLeftOut has the fields that Zendesk's API reference and recordings of real accounts have and the import does not take.
var zendeskLeftOut = []*leftOut{
	{object: "list", fields: []string{"after_url", "before_*", "count", "links", "meta.before_cursor", "page*", "per_page", "previous_page", "sort_*"}},
	leftOutOf[zendeskUser]("user", `chat_only created_at custom_role_id default_group_id details iana_time_zone last_login_at locale* moderator name notes
		only_private_comments organization_id permanently_deleted photo remote_photo_url report_csv restricted_agent role_type shared* signature
		ticket_restriction time_zone two_factor_auth_enabled updated_at url user_fields`),
	leftOutOf[zendeskGroup]("group", "created_at default deleted description is_public updated_at url"),
	leftOutOf[zendeskMembership]("group membership", "created_at default id updated_at url"),
	leftOutOf[zendeskField]("ticket field", `active agent_* collapsed_for_agents created_at creator_* custom_field_options.default custom_field_options.id
		custom_field_options.position custom_field_options.raw_name custom_field_options.url custom_statuses description editable_in_portal key position
		raw_* regexp_for_validation relationship_* required* sub_type_id system_field_options tag title_in_portal type updated_at url visible_in_portal`),
	leftOutOf[zendeskMacro]("macro", "created_at default description id position raw_title updated_at url"),
	leftOutOf[zendeskArticle]("article", `author_id comments_disabled content_tag_ids created_at edited_at html_url label_names name outdated*
		permission_group_id position promoted source_locale updated_at url vote_*`),
	leftOutOf[zendeskSection]("section", `category_id created_at description html_url locale outdated
		parent_section_id position sorting source_locale theme_template updated_at url`),
	leftOutOf[zendeskTicket]("ticket", `allow_* brand_id collaborator_ids custom_status_id description due_at email_cc_ids encoded_id external_id fields
		follower_ids followup_ids forum_topic_id generated_timestamp has_incidents is_public organization_id problem_id raw_subject recipient
		satisfaction_rating.id satisfaction_rating.reason* sharing_agreement_ids submitter_id ticket_form_id type updated_at url via.source`),
	leftOutOf[zendeskComment]("comment", "audit_id data formatted_* html_body id metadata plain_body transcription_visible trusted type via.source"),
	leftOutOf[zendeskFile]("attachment", "content_type deleted height id inline malware_* mapped_content_url size thumbnails url width"),
	zendeskLogLeftOut,
	leftOutOf[zendeskAudit]("audit", "*"),
}

var zendeskLogLeftOut = leftOutOf[zendeskLogEvent]("event of the conversation log", `author.avatar_url author.zen:sunco:user_id content.actions
	content.alt_text content.media_size content.media_type content.payload content.text_fallback content.type id metadata received_at reference`)
