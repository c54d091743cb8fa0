using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class NamingChangedFields
{
    [Fact]
    public void an_unchanged_update_has_no_changed_fields() => Assert.Empty(Published.FieldsChangedSince(Published));

    [Fact]
    public void changed_content_fields_are_listed_before_consents_and_state()
    {
        UpdateContent content = new([new("nn", "Open dag", "")], Topics: [], Tags: [], Networks: [], Audience.Members)
        {
            Media = [new(MediaKind.Film, "https://example.org/film")],
            OriginalDate = Noon,
        };
        var changed = Published with
        {
            Hashes = HashesOf(content.WithPictures([new(new("pic-a"), "Huset")])),
            PublishAt = Noon,
        };

        Assert.Equal(
            "texts.nn texts.nb topics tags networks audience picture pictures media originalDate centres.varres state publishAt",
            string.Join(' ', changed.FieldsChangedSince(Draft))
        );
    }

    [Fact]
    public void a_new_file_is_listed_as_files_and_not_as_media()
    {
        var changed = Draft with { Hashes = Draft.Hashes with { Files = [new("fil-a")], Attached = "hash" } };
        Assert.Equal("files", Assert.Single(changed.FieldsChangedSince(Draft)));
    }
}
