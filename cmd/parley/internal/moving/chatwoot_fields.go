package moving

// chatwootLeftOut has the fields that the views of Chatwoot 4.15 write and the import does not take.
var chatwootLeftOut = []*leftOut{
	{object: "list", fields: []string{"meta", "data.meta.*"}},
	leftOutOf[chatwootInbox]("inbox", "*"),
	leftOutOf[chatwootAgent]("agent", `account_id auto_offline availability_status bot_type confirmed custom_attributes custom_role_id description name
		outgoing_url provider role thumbnail`),
	leftOutOf[chatwootTeam]("team", "account_id allow_auto_assign description is_member"),
	leftOutOf[chatwootLabel]("label", "color description id show_on_sidebar"),
	leftOutOf[chatwootAttribute]("custom attribute", `attribute_description attribute_display_type attribute_values created_at default_value id regex_cue
		regex_pattern updated_at`),
	leftOutOf[chatwootResponse]("canned response", "account_id created_at id updated_at"),
	leftOutOf[chatwootPortal]("portal", "*"),
	leftOutOf[chatwootArticle]("article", `account_id associated_articles author category.icon* category.id category.slug description id meta
		position updated_at views`),
	leftOutOf[chatwootContact]("contact", `availability_status company_id contact_inboxes created_at last_activity_at thumbnail
		additional_attributes.avatar_url_hash additional_attributes.country_code additional_attributes.created_at_ip additional_attributes.description
		additional_attributes.external additional_attributes.from_* additional_attributes.language_code additional_attributes.last_avatar_sync_at
		additional_attributes.location additional_attributes.screen_name additional_attributes.social_* additional_attributes.source_id
		additional_attributes.updated_at_ip additional_attributes.username`),
	leftOutOf[chatwootConversation]("conversation", `account_id agent_last_seen_at applied_sla assignee_last_seen_at can_reply contact_last_seen_at
		last_activity_at last_non_activity_message messages.* meta.assignee_type meta.team muted sla_events sla_policy_id snoozed_until timestamp unread_count
		updated_at uuid waiting_since additional_attributes.auto_reply additional_attributes.browser additional_attributes.business_connection_id
		additional_attributes.call_* additional_attributes.chat_id additional_attributes.conversation_* additional_attributes.in_reply_to
		additional_attributes.initiated_at additional_attributes.source additional_attributes.tiktok_capabilities additional_attributes.type`),
	leftOutOf[chatwootMessage]("message", "call conversation_id echo_id id inbox_id source_id"),
	leftOutOf[chatwootSender]("sender of a message", `additional_attributes availability_status avatar_url blocked company_id created_at custom_attributes
		description email identifier name phone_number thumbnail`),
	leftOutOf[chatwootContent]("content attributes of a message", `bcc_emails button_label cc_emails data display_* external_created_at external_error
		image_type in_reply_to* media_url referral story_* to_emails translations type items.actions items.default items.options
		items.pattern* items.placeholder items.required items.type items.value`),
	leftOutOf[chatwootEmail]("e-mail", `auto_reply bcc cc content_type date from headers html_content.reply in_reply_to message_id multipart
		number_of_attachments references subject text_content.reply to`),
	leftOutOf[chatwootAttachment]("attachment", "account_id content_type extension file_size height id message_id thumb_url transcribed_text width"),
}
