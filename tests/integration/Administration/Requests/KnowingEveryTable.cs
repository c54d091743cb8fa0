using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Requests;

/// <summary>
/// Whoever adds a table decides whether something in it can be erased. <see cref="PostgresErasurePurger"/> then writes
/// it anew.
/// </summary>
public class KnowingEveryTable
{
    /// <summary>
    /// Ids, hashes, words of the program, texts that stay in the event log, too, and files that are encrypted with a
    /// key that is erased.
    /// </summary>
    private const string NothingToErase = """
        activity_notice attendance audit_row authority_row change consultation_declined consultation_party due erasure
        evaluation_result external_update feed_entry feed_row former_region file_part file_use hearing_seen imported_key installation journal journal_head key_row key_use mail
        centre_mail consultation_label follow_up mail_position
        member_change membership membership_row membership_version mention merge_proposal network_count network_removal
        notice offering_row opening_hours organisation organisation_number orleansquery page_text picture_use proceedings_part push_request
        push_subscription push_topic recommendation registration_notice reminder response_amendment response_comment response_section response_submission
        schema_script source_address source_notice source_poll source_row update_picture update_variant
        removal restore_task table_rewrite
        registration_change webhook_delivery webhook_fanout webhook_health webhook_item webhook_notice webhook_replay webhook_row webhook_type
        """;

    [PostgresFact]
    public async Task every_table_with_text_is_listed_as_rewritten_after_erasure_or_as_exempt()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        var tables = await storage.Rows.Query(
            new Statement(
                "SELECT DISTINCT table_name AS name FROM information_schema.columns WHERE table_schema = 'public' AND data_type IN ('text', 'bytea')",
                []
            ),
            row => row.Text("name"),
            default
        );

        Assert.Equal(
            NothingToErase
                .Split([' ', '\n'])
                .Concat(PostgresErasurePurger.ErasableTables)
                .Order(StringComparer.Ordinal),
            tables.Order(StringComparer.Ordinal)
        );
    }
}
