using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Generation;

/// <summary>A value that a successful request has revealed, and to which later ones can refer.</summary>
/// <param name="Source">That request.</param>
/// <param name="Part">See <see cref="Exchange.Find"/>.</param>
/// <param name="Subject">Its table, or the noun of its route or its JSON object.</param>
/// <param name="Name">Its column or member.</param>
/// <param name="Sample">What it has been once. That shows its type, and is never written to a file.</param>
internal sealed record KnownValue(Attempt Source, string Part, string Subject, string Name, string Sample)
{
    private const int TokenLengthMin = 16;

    /// <summary>Whether it identifies its <see cref="Subject"/>.</summary>
    public bool IsKey { get; init; }

    /// <summary>Whether its request has written it, and not merely read it.</summary>
    public bool IsStored { get; init; }

    public bool IsMailed => Part.StartsWith("mail", StringComparison.Ordinal);

    /// <summary>Whether the answer offers it as a login.</summary>
    public bool IsToken
    {
        get
        {
            bool isJwt = Sample.StartsWith("eyJ", StringComparison.Ordinal) && !InputNames.Has(Name, "refresh");
            bool isOpaque = Sample.Length >= TokenLengthMin && InputNames.Has(Name, "^((access|auth|bearer|session) )?token$");
            return Part.StartsWith("response", StringComparison.Ordinal) && (isJwt || isOpaque);
        }
    }

    public string Reference => ReferenceTo(Source, Part);

    public static string ReferenceTo(Attempt source, string part) =>
        $"{{{{{(source.Step.Route is null ? source.Exchange.Name : InputValue.SourceName)}.{part}}}}}";

    public static IEnumerable<KnownValue> In(Attempt attempt)
    {
        KnownValue[] answered = [.. InAnswer(attempt)];
        IEnumerable<KnownValue> mailed =
            from value in MailValues.Of(attempt.Exchange.Mail)
            select new KnownValue(attempt, $"mail.{value.Name}", string.Empty, value.Name, value.Value);
        IEnumerable<KnownValue> written = attempt.Exchange.Cells().Select(cell => OfCell(cell.Part, cell.Row, cell.Column));
        return [.. mailed, .. written, .. answered, .. InPage(attempt)];

        // The editors can read an answer, but no row. So a value that is in both is taken from the answer.
        KnownValue OfCell(string part, RowChange row, ColumnChange column)
        {
            var stored = new KnownValue(attempt, part, row.Table.Split('.')[^1], column.Name, column.New!)
            {
                IsKey = InputNames.StemOf(row.KeyName) == InputNames.StemOf(column.Name),
                IsStored = true,
            };
            return stored with { Part = Array.Find(answered, stored.IsShownBy)?.Part ?? part };
        }
    }

    /// <summary>Returns the last segment of a path that is not a parameter.</summary>
    public static string NounOf(string? path) => $"{path}".Split('/').LastOrDefault(static part => part is [not '{', ..], string.Empty);

    private static IEnumerable<KnownValue> InPage(Attempt attempt) =>
        from found in PageValues.Of(attempt.Exchange.Response)
        let name = found.Part.Split('.')[^1]
        where InputNames.StemOf(name) != "id"
        select found.Part.StartsWith("link", StringComparison.Ordinal)
            ? new KnownValue(attempt, found.Part, name, "id", found.Value) { IsKey = true }
            : new KnownValue(attempt, found.Part, NounOf(attempt.Exchange.Route.Pattern), name, found.Value);

    private static IEnumerable<KnownValue> InAnswer(Attempt attempt)
    {
        (string text, string noun) = (attempt.Exchange.Response.Text, NounOf(attempt.Exchange.Route.Pattern));
        if (JsonValues.Parse(text) is not { } json)
        {
            return text is [] || text.Any(char.IsWhiteSpace) ? [] : [new(attempt, "response.body.*", noun, "id", text)];
        }

        // A member such as "data" or "items" only wraps what the route is about.
        // A serializer that preserves references numbers the objects of a response with "$id", which is no key of a row.
        return
            from leaf in JsonValues.LeavesOf(json, itemsMax: 1)
            where leaf.Name is not ("$id" or "$ref")
            let name = IsWrapper(leaf.Name) ? "id" : leaf.Name
            let subject = IsWrapper(leaf.Parent) ? noun : leaf.Parent
            let isKey = InputNames.StemOf(name) == "id"
            select new KnownValue(attempt, $"response.body.{leaf.Path}", subject, name, leaf.Value) { IsKey = isKey };

        static bool IsWrapper(string name) => InputNames.Has(name, "^(data|items|results?|values?|content|)$");
    }

    // Small numbers are often equal by chance.
    private bool IsShownBy(KnownValue answered)
    {
        if (!answered.Sample.Equals(Sample, StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        bool hasSameSubject = Source.Exchange.Rows is [_] || AreSame(answered.Subject, Subject);
        bool hasSameName = AreSame(answered.Name, Name) && (hasSameSubject || !InputNames.IsId(Name));
        bool namesTable = IsKey && AreSame(InputNames.SubjectOf(answered.Name), Subject);
        return Sample.Length >= TokenLengthMin || hasSameName || namesTable;

        static bool AreSame(string one, string other) => InputNames.Similarity(one, other) == InputNames.Same;
    }
}
