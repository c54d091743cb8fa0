using System.Text.Json;

namespace NetworkBackend.Tests.Activities;

/// <summary>A spreadsheet that is corrected and sent again, as people do.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class SendingAListAgain(RunningGateway gateway)
{
    private static object Row(string id, string name) =>
        new
        {
            mode = "physical",
            name,
            externalId = id,
        };

    private static async Task<JsonElement[]> Send(Client by, string path, params object[] registrations) =>
        [.. (await by.Post($"{path}/registrations/list", new { registrations })).IsStatus(200).Items];

    private static IEnumerable<int> Statuses(JsonElement[] items) =>
        items.Select(it => it.GetProperty("status").GetInt32());

    private static IEnumerable<string?> Codes(JsonElement[] items) =>
        items.Select(it => it.GetProperty("code").GetString());

    private static string Of(JsonElement item, string member) =>
        item.GetProperty("registration").GetProperty(member).GetString()!;

    private async Task<int> Taken(string there) =>
        (await gateway.Public.Get(there))
            .Json.GetProperty("pools")
            .GetProperty("physical")
            .GetProperty("taken")
            .GetInt32();

    [Fact]
    public async Task resending_an_unchanged_list_is_idempotent()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        object[] rows = [Row("m-1", "Anne Berg"), Row("m-2", "Bjørn Dahl")];
        var first = await Send(editor, there, rows);
        var again = await Send(editor, there, rows);
        Assert.Equal([201, 201], Statuses(first));
        Assert.Equal([200, 200], Statuses(again));
        Assert.Equal(first.Select(it => Of(it, "id")), again.Select(it => Of(it, "id")));
        Assert.True(first[0].GetProperty("registration").TryGetProperty("privateLink", out _));
        Assert.False(again[0].GetProperty("registration").TryGetProperty("privateLink", out _));
    }

    /// <summary>Somebody numbered the rows, and then put a new one on top.</summary>
    [Fact]
    public async Task rows_with_shifted_external_ids_get_409_and_take_over_no_registration()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 9);
        await Send(editor, path, Row("1", "Anne"), Row("2", "Bjørn"), Row("3", "Cecilie"));
        object[] moved =
        [
            Row("1", "Ny øverst"),
            Row("2", "Anne"),
            Row("3", "Bjørn"),
            Row("4", "Cecilie"),
            Row("5", "Dina"),
        ];
        var items = await Send(editor, path, moved);
        string[] expected =
        [
            "registration.other_name",
            "registration.other_name",
            "registration.other_name",
            "registration.other_id",
        ];
        Assert.Equal([409, 409, 409, 409, 201], Statuses(items));
        Assert.Equal(expected, Codes(items).Take(4));
        Assert.Equal(["Anne", "Bjørn", "Cecilie", "Cecilie", "Dina"], items.Select(it => Of(it, "name")));
        Assert.Equal(4, await Taken(path));

        var alone = await editor.Post($"{path}/registrations", moved[0]).IsProblem(409, "registration.other_name");
        Assert.Contains(Of(items[0], "id"), alone.Json.GetProperty("errors").ToString(), StringComparison.Ordinal);
        var namesake = await Send(
            editor,
            path,
            moved[0],
            new
            {
                mode = "physical",
                name = "Cecilie",
                externalId = "4",
                namesake = true,
            }
        );
        Assert.Equal([409, 201], Statuses(namesake));
        Assert.Equal(
            [409],
            Statuses(
                    await Send(
                        editor,
                        path,
                        new
                        {
                            mode = "physical",
                            name = "Dina",
                            phone = "1",
                            externalId = "5",
                        },
                        moved[0]
                    )
                )
                .Skip(1)
        );
    }

    [Fact]
    public async Task a_resent_list_corrects_only_the_cells_that_changed()
    {
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 3);
        var (old, id) = ("gammel@example.org", "m-1");
        var first = await Send(
            editor,
            path,
            new
            {
                mode = "physical",
                name = "Anne Berg",
                phone = "22334455",
                email = old,
                note = "Rullestol",
                externalId = id,
            }
        );
        var itemPath = $"{path}/registrations/{Of(first[0], "id")}";
        await editor.Patch(itemPath, new { email = "ny@example.org" }).IsStatus(200);

        var corrected = await Send(
            editor,
            path,
            new
            {
                mode = "physical",
                name = "ANNE  BERG",
                phone = "99887766",
                email = old,
                note = "",
                party = 2,
                externalId = id,
                organisation = centre,
            }
        );
        Assert.Equal([200], Statuses(corrected));
        var current = await editor.Get(itemPath);
        Assert.Equal(
            ("99887766", "ny@example.org", centre),
            (current.Text("phone"), current.Text("email"), current.Text("organisation"))
        );
        Assert.Equal(
            (2, false),
            (current.Json.GetProperty("party").GetInt32(), current.Json.TryGetProperty("note", out _))
        );

        // A group that does not fit is refused with the registration as it is.
        var larger = await Send(
            editor,
            path,
            Row("m-2", "Bjørn Dahl"),
            new
            {
                mode = "physical",
                name = "Anne Berg",
                phone = "11223344",
                party = 3,
                externalId = "m-1",
            }
        );
        Assert.Equal("registration.group_full", Codes(larger).Last());
        Assert.Equal(2, larger[1].GetProperty("registration").GetProperty("party").GetInt32());
        Assert.Equal("99887766", (await editor.Get(itemPath)).Text("phone"));
    }

    [Fact]
    public async Task a_resent_list_restores_cancelled_or_erased_people_only_with_the_again_flag()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        object[] rows = [Row("m-1", "Anne Berg"), Row("m-2", "Bjørn Dahl"), Row("m-3", "Cecilie Eng")];
        var first = await Send(editor, path, rows);
        await editor.Post($"{path}/registrations/{Of(first[0], "id")}/cancel", null).IsStatus(200);
        await editor.Delete($"{path}/registrations/{Of(first[1], "id")}").IsStatus(204);

        var again = await Send(editor, path, rows);
        Assert.Equal([200, 200, 200], Statuses(again));
        Assert.Equal(["cancelled", "cancelled", "registered"], again.Select(it => Of(it, "state")));
        Assert.Equal(1, await Taken(path));
        Assert.Equal(["registration.other_name"], Codes(await Send(editor, path, Row("m-2", "Dina Foss"))));

        object[] asked =
        [
            new
            {
                mode = "physical",
                name = "Anne Berg",
                externalId = "m-1",
                again = true,
            },
            new
            {
                mode = "physical",
                name = "Bjørn Dahl",
                externalId = "m-2",
                again = true,
            },
        ];
        Assert.Equal([201, 201], Statuses(await Send(editor, path, asked)));
        Assert.Equal([200, 200], Statuses(await Send(editor, path, asked)));
        Assert.Equal(3, await Taken(path));
    }

    [Fact]
    public async Task a_changed_list_with_a_used_idempotency_key_gets_422()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        (string, string) key = ("Idempotency-Key", gateway.UniqueName("deltakere.csv"));
        object Body(params object[] registrations) => new { registrations };
        var body = Body(Row("m-1", "Anne Berg"), Row("m-2", "Bjørn Dahl"));
        var first = (await editor.Post($"{path}/registrations/list", body, key)).Items.ToArray();
        var repeated = (await editor.Post($"{path}/registrations/list", body, key)).Items.ToArray();
        Assert.Equal([201, 201], Statuses(repeated));
        Assert.Equal(first.Select(it => Of(it, "privateLink")), repeated.Select(it => Of(it, "privateLink")));
        Assert.Equal(
            "true",
            (await editor.Post($"{path}/registrations/list", body, key)).Header("Idempotency-Replayed")
        );
        object[] longer = [Row("m-1", "Anne Berg"), Row("m-2", "Bjørn Dahl"), Row("m-3", "Cecilie Eng")];
        await editor.Post($"{path}/registrations/list", Body(longer), key).IsProblem(422, "idempotency.mismatch");
        Assert.Equal(2, await Taken(path));
        Assert.Null((await editor.Post($"{path}/registrations/list", Body(longer))).Header("Idempotency-Replayed"));
    }

    /// <summary>A spreadsheet program has formatted a column, and the sheet has new columns.</summary>
    [Fact]
    public async Task a_reformatted_cell_does_not_overwrite_a_later_correction()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        object Anne(string? phone, string email, string? note) =>
            new
            {
                mode = "physical",
                name = "Anne Berg",
                phone,
                email,
                note,
                externalId = "m-1",
            };
        var place =
            $"{path}/registrations/{Of((await Send(editor, path, Anne("961 19 093", "Anne@Example.org", null)))[0], "id")}";
        await editor
            .Patch(
                place,
                new
                {
                    phone = "400 00 000",
                    email = "ny@example.org",
                    note = "Rullestol",
                }
            )
            .IsStatus(200);
        object[] same =
        [
            Anne("96119093", "anne@example.org", ""),
            Anne(null, "anne@example.org", null),
            Anne("+47 961 19 093", "anne@example.org", " "),
        ];
        foreach (var row in same)
        {
            Assert.Equal([200], Statuses(await Send(editor, path, row)));
        }

        var current = await editor.Get(place);
        Assert.Equal(
            ("400 00 000", "ny@example.org", "Rullestol"),
            (current.Text("phone"), current.Text("email"), current.Text("note"))
        );
    }

    /// <summary>Couples share an address, and then only the id tells them apart.</summary>
    [Fact]
    public async Task a_respelled_name_is_corrected_but_another_persons_name_is_refused()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        object Named(string name, string id = "m-1", string email = "hansen@example.org") =>
            new
            {
                mode = "physical",
                name,
                email,
                externalId = id,
            };
        await Send(editor, there, Named("Tor Hansen"), Named("Bjørn Dahl", "m-2", "b@example.org"));
        var corrected = await Send(editor, there, Named("Thor Hansen"), Named("Bjørn Dahl", "m-2", "ny@example.org"));
        Assert.Equal([200, 200], Statuses(corrected));
        Assert.Equal(["Thor Hansen", "Bjørn Dahl"], corrected.Select(it => Of(it, "name")));
        object[] others =
        [
            Named("Kari Hansen"),
            Named("Tora Hansen"),
            Named("Tor Hanssen", email: "annen@example.org"),
        ];
        foreach (var other in others)
        {
            Assert.Equal(["registration.other_name"], Codes(await Send(editor, there, other)));
        }
    }

    [Fact]
    public async Task resending_is_idempotent_for_a_row_below_a_refused_row()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        await Send(editor, there, Row("m-1", "Anne Berg"));
        object[] rows =
        [
            Row("m-1", "Noen Andre"),
            new
            {
                mode = "physical",
                name = "Bjørn Dahl",
                email = "",
                phone = "",
                note = "",
                externalId = "m-2",
            },
        ];
        Assert.Equal([409, 201], Statuses(await Send(editor, there, rows)));
        Assert.Equal([409, 200], Statuses(await Send(editor, there, rows)));
    }

    [Fact]
    public async Task an_invalid_cell_refuses_only_its_own_row()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        object[] registrations =
        [
            Row("m-1", ""),
            new
            {
                mode = "physical",
                name = "Anne",
                organisation = "Trondheim kommune",
                externalId = "m-2",
            },
            new
            {
                mode = "physical",
                name = "Bjørn",
                party = "to",
            },
            new
            {
                mode = "physical",
                name = "Cecilie",
                email = "@",
            },
            "Dina",
            Row("m-6", "Erik"),
        ];

        // As bytes, because the client fails if a request that does not match the description is accepted.
        static ByteArrayContent Bytes(object[] registrations) =>
            new(JsonSerializer.SerializeToUtf8Bytes(new { registrations }))
            {
                Headers = { ContentType = new("application/json") },
            };
        using var body = Bytes(registrations);
        var items = (await editor.Send("POST", $"{path}/registrations/list", body)).IsStatus(200).Items.ToArray();
        Assert.Equal([422, 400, 400, 422, 400, 201], Statuses(items));
        Assert.Equal(
            ["m-1", "m-2", null, null, null, "m-6"],
            items.Select(it => it.GetProperty("externalId").GetString())
        );
        Assert.StartsWith(
            "`organisation` must be an id",
            items[1].GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );

        object[] odd =
        [
            new
            {
                mode = "physical",
                name = "",
                email = "",
                externalId = "",
            },
            new
            {
                mode = "physical",
                name = "Anne",
                phone = "9,61E+07",
            },
            new
            {
                mode = "physical",
                name = "Bjørn",
                externalId = "9.61E+07",
            },
        ];
        using var more = Bytes(odd);
        items = [.. (await editor.Send("POST", $"{path}/registrations/list", more)).IsStatus(200).Items];
        Assert.Equal("This row is empty. Leave it out.", items[0].GetProperty("detail").GetString());
        Assert.Equal(["body.invalid", "registration.rounded_number", "registration.rounded_number"], Codes(items));
    }

    /// <summary>
    /// A municipality that co-organises registers its own people. It sees nobody else, and its numbers are its own.
    /// </summary>
    [Fact]
    public async Task a_co_organising_partner_can_send_a_list_and_manages_only_its_own_people()
    {
        var (partner, other) = (await gateway.CreateMember(), await gateway.CreateMember());
        var (editor, _, path) = await RegisteringByName.Open(
            gateway,
            5,
            new { id = partner, role = "co-organiser" },
            new { id = other, role = "speaker" }
        );
        await Send(editor, path, Row("1", "Anne Berg"));
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        Assert.Equal([201], Statuses(await Send(municipality, path, Row("1", "Bjørn Dahl"))));
        Assert.Equal([200], Statuses(await Send(municipality, path, Row("1", "Bjørn Dahl"))));
        Assert.Equal(
            "Bjørn Dahl",
            Assert.Single((await municipality.Get($"{path}/registrations")).Items).GetProperty("name").GetString()
        );

        // What a person or the centre adds is not for the municipality, but it can correct and remove its own people.
        var bjorn = (await editor.Get($"{path}/registrations")).Items.Single(it =>
            it.GetProperty("name").GetString() == "Bjørn Dahl"
        );
        var itemPath = $"{path}/registrations/{bjorn.GetProperty("id").GetString()}";
        await editor.Patch(itemPath, new { note = "Bare til senteret", phone = "22334455" }).IsStatus(200);
        var again = (await Send(municipality, path, Row("1 ", "Bjørn Dahl"))).Single().GetProperty("registration");
        Assert.False(again.TryGetProperty("note", out _) || again.TryGetProperty("phone", out _), again.ToString());
        Assert.False(
            (await municipality.Patch(itemPath, new { name = "Bjørn Dal" }))
                .IsStatus(200)
                .Json.TryGetProperty("note", out _)
        );
        Assert.False((await municipality.Get(itemPath)).IsStatus(200).Json.TryGetProperty("name", out _));
        await municipality.Post($"{itemPath}/cancel", null).IsStatus(200);
        await municipality.Delete(itemPath).IsStatus(204);
        var annes = (await editor.Get($"{path}/registrations")).Items.First().GetProperty("id").GetString();
        await municipality.Delete($"{path}/registrations/{annes}").IsProblem(403, "registration.for_others");
        await (await gateway.IssueKeyFor(other, "editor"))
            .Post($"{path}/registrations/list", new { registrations = new[] { Row("1", "Erik") } })
            .IsProblem(403, "registration.for_others");
        Assert.Equal(1, await Taken(path));
    }

    [Fact]
    public async Task a_person_is_matched_by_name_and_contact_without_an_external_id_or_under_a_new_one()
    {
        var (editor, _, there) = await RegisteringByName.Open(gateway, 5);
        object Anne(string? externalId) =>
            new
            {
                mode = "physical",
                name = "Anne Berg",
                email = "anne@example.org",
                externalId,
            };
        Assert.Equal([201, 200], Statuses(await Send(editor, there, Anne(null), Anne(null))));
        Assert.Equal(
            [201],
            Statuses(
                await Send(
                    editor,
                    there,
                    new
                    {
                        mode = "physical",
                        name = "Bjørn",
                        phone = "22 33 44 55",
                        externalId = "001",
                    }
                )
            )
        );
        object[] other =
        [
            new
            {
                mode = "physical",
                name = "Bjørn",
                phone = "+47 22334455",
                externalId = "1",
            },
        ];
        Assert.Equal(["registration.other_id"], Codes(await Send(editor, there, other)));
        Assert.Equal(2, await Taken(there));
    }

    [Fact]
    public async Task a_reformatted_external_id_does_not_restore_a_cancelled_registration()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        object Finn(string externalId, bool again) =>
            new
            {
                mode = "physical",
                name = "Finn",
                email = "finn@example.org",
                externalId,
                again,
            };
        var sent = await Send(editor, path, Finn("012", false));
        await editor.Post($"{path}/registrations/{Of(sent[0], "id")}/cancel", null).IsStatus(200);

        Assert.Equal(["registration.other_id"], Codes(await Send(editor, path, Finn("12", false))));
        Assert.Equal(
            ["registration.other_id"],
            Codes(
                await Send(
                    editor,
                    path,
                    new
                    {
                        mode = "physical",
                        name = "Finn",
                        phone = "912 34 567",
                        externalId = "0012",
                    }
                )
            )
        );
        Assert.Equal(0, await Taken(path));
        Assert.Equal([201], Statuses(await Send(editor, path, Finn("12", true))));
    }

    [Fact]
    public async Task shifted_external_ids_do_not_overwrite_the_details_of_a_namesake()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        object Ola(string externalId, string email) =>
            new
            {
                mode = "physical",
                name = "Ola Olsen",
                email,
                externalId,
            };
        await Send(editor, path, Row("1", "Kari"), Ola("2", "a@example.org"), Ola("3", "b@example.org"));
        var moved = await Send(
            editor,
            path,
            Row("1", "Ny"),
            Row("2", "Kari"),
            Ola("3", "a@example.org"),
            Ola("4", "b@example.org")
        );
        Assert.Equal(
            ["registration.other_name", "registration.other_name", "registration.ids_moved", "registration.other_id"],
            Codes(moved)
        );
        var now = (await editor.Get($"{path}/registrations")).Items.Skip(1);
        Assert.Equal(["a@example.org", "b@example.org"], now.Select(it => it.GetProperty("email").GetString()));
    }

    [Theory]
    [InlineData("Kari Lund", "kari@example.org", "kari@example.org", 200)]
    [InlineData("Kari Lund", null, null, 409)]
    [InlineData("Kari Lund", "kari@example.org", "lund@example.org", 409)]
    [InlineData("Per Berg", "berg@example.org", "berg@example.org", 409)]
    public async Task a_row_with_only_a_new_surname_does_not_block_corrections_in_later_rows(
        string name,
        string? emailBefore,
        string? email,
        int below
    )
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        static object Person(string externalId, string name, string? email) =>
            new
            {
                mode = "physical",
                name,
                email,
                externalId,
            };
        var first = await Send(
            editor,
            path,
            Person("1", "Kari Berg", emailBefore),
            Person("2", "Ola Olsen", "a@example.org")
        );
        object[] rows = [Person("1", name, email), Person("2", "Ola Olsen", "b@example.org")];

        Assert.Equal([409, below], Statuses(await Send(editor, path, rows)));
        await editor.Patch($"{path}/registrations/{Of(first[0], "id")}", new { name }).IsStatus(200);
        Assert.Equal([200, 200], Statuses(await Send(editor, path, rows)));
    }

    [Fact]
    public async Task a_partner_sees_each_field_that_it_sent_until_somebody_else_changes_the_field()
    {
        var partner = await gateway.CreateMember();
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5, new { id = partner, role = "co-organiser" });
        var municipality = await gateway.IssueKeyFor(partner, "editor");
        var sent = await Send(
            municipality,
            path,
            new
            {
                mode = "physical",
                name = "Anne",
                email = "a@example.org",
                phone = "22 33 44 55",
                note = "Tolk",
                externalId = "1",
            }
        );
        var itemPath = $"{path}/registrations/{Of(sent[0], "id")}";
        var read = await municipality.Get(itemPath);
        Assert.Equal(
            ("a@example.org", "22 33 44 55", "Tolk"),
            (read.Text("email"), read.Text("phone"), read.Text("note"))
        );

        await editor
            .Patch(
                itemPath,
                new
                {
                    email = "privat@example.org",
                    note = "Epilepsi",
                    food = "Uten gluten",
                }
            )
            .IsStatus(200);

        var listed = Assert.Single((await municipality.Get($"{path}/registrations")).Items);
        Assert.Equal("22 33 44 55", listed.GetProperty("phone").GetString());
        Assert.DoesNotContain(listed.EnumerateObject(), it => it.Name is "email" or "note" or "food");
    }

    [Fact]
    public async Task responses_to_a_write_only_key_reveal_no_stored_details()
    {
        var (editor, centre, path) = await RegisteringByName.Open(gateway, 5);
        var writer = await gateway.IssueKeyFor(centre, "editor", "registrations.write");
        var first = await Send(writer, path, Row("1", "Eva Dahl"));
        await editor.Patch($"{path}/registrations/{Of(first[0], "id")}", new { note = "Rullestol" }).IsStatus(200);

        var rows = await Send(writer, path, Row("1", "Eva Dahl"), Row("1", "Feil Navn"));
        var corrected = await writer
            .Patch($"{path}/registrations/{Of(first[0], "id")}", new { phone = "22334455" })
            .IsStatus(200);

        Assert.Equal([200, 409], Statuses(rows));
        Assert.Equal(("Eva Dahl", "22334455"), (Of(rows[0], "name"), corrected.Text("phone")));
        Assert.DoesNotContain("Rullestol", rows[0].ToString(), StringComparison.Ordinal);
        Assert.All([rows[1], corrected.Json], it => Assert.DoesNotMatch("Eva Dahl|Rullestol", it.ToString()));
    }

    [Fact]
    public async Task a_spreadsheet_error_in_a_cell_is_refused_and_the_stored_phone_number_stays()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        static object Anne(string phone) =>
            new
            {
                mode = "physical",
                name = "Anne",
                phone,
                externalId = "#12",
            };
        var itemPath = $"{path}/registrations/{Of((await Send(editor, path, Anne("91234507")))[0], "id")}";

        var rows = await Send(
            editor,
            path,
            Anne("#N/A"),
            Anne("#VERDI!"),
            Anne("########"),
            Anne("91234507.0"),
            Row("#I/T", "Bjørn"),
            Row("2", "#REF!")
        );

        Assert.Equal(Enumerable.Repeat("registration.damaged_cell", 6), Codes(rows));
        await editor.Patch(itemPath, new { phone = "#I/T" }).IsProblem(422, "registration.damaged_cell");
        Assert.Equal("91234507", (await editor.Get(itemPath)).Text("phone"));
    }

    [Theory]
    [InlineData("""{ "mode": "physical", "name": "Anne \ud83d" }""")]
    [InlineData("""{ "\ud83d": ["physical"] }""")]
    public async Task an_unpaired_surrogate_gets_400_with_the_path_of_its_row(string row)
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        using StringContent body = new($$"""{ "registrations": [{{row}}] }""", null, "application/json");

        var refused = await editor.Send("POST", $"{path}/registrations/list", body).IsProblem(400, "body.invalid");

        Assert.Contains("$.registrations[0]", refused.Json.GetProperty("errors").ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_partners_row_without_an_external_id_is_refused()
    {
        var partner = await gateway.CreateMember();
        var (_, _, there) = await RegisteringByName.Open(gateway, 5, new { id = partner, role = "co-organiser" });

        var rows = await Send(
            await gateway.IssueKeyFor(partner, "editor"),
            there,
            new
            {
                mode = "physical",
                name = "Anne",
                phone = "91234507",
            }
        );

        Assert.Equal(["registration.no_external_id"], Codes(rows));
        Assert.Equal(0, await Taken(there));
    }

    [Fact]
    public async Task a_reader_key_gets_403_for_sending_or_reading_the_participant_list()
    {
        var (_, centre, path) = await RegisteringByName.Open(gateway, 5);
        var reader = await gateway.IssueKeyFor(centre, "reader");
        await reader
            .Post($"{path}/registrations/list", new { registrations = new[] { Row("1", "Anne") } })
            .IsProblem(403, "role.editor_required");
        await reader.Get($"{path}/registrations").IsProblem(403, "role.editor_required");
        await reader.Get($"{path}/registrations.csv").IsProblem(403, "role.editor_required");
    }
}
