using System.Globalization;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Endpoints;

namespace SimGraph.Hosting.Requests.Generation;

/// <summary>The requests that have succeeded, from which later ones take their logins, keys and preconditions.</summary>
internal sealed class StepCatalog
{
    // From this score on, a value has the name or the table that an input asks for.
    private const int GoodScore = 20;
    private const int Suggestions = 4;

    private static readonly string[] ImpersonalHeaders =
        ["Accept", "Content-", "Host", "If-", "Idempotency", "User-Agent", GrantHeaders.Claims];

    private readonly List<Attempt> _attempts = [];
    private readonly List<KnownValue> _values = [];
    private readonly List<InputValue> _logins = [];

    public int Count => _attempts.Count;

    /// <summary>Whether logins may be invented, because no route has given one that works.</summary>
    public bool InventsUsers { get; set; }

    /// <summary>A generated login comes first, because the second user can have one too.</summary>
    public IEnumerable<InputValue> Logins =>
    [
        .. _logins.Where(static login => login.Source!.Route is not null).Take(Suggestions),
        .. _logins.Where(static login => login.Source!.Route is null).Take(Suggestions),
        .. InventsUsers ? InventedLogins() : [],
    ];

    public void Add(Attempt attempt)
    {
        KnownValue[] values = [.. KnownValue.In(attempt)];
        bool usesKnownLogin = _attempts.Exists(other => other.Step == attempt.Step && SenderOf(other).SequenceEqual(SenderOf(attempt)));
        _attempts.Add(attempt);
        _values.AddRange(values);

        List<string> headers =
            [.. values.Where(static one => one.IsToken).Take(1).Select(static one => $"Authorization: Bearer {one.Reference}")];
        if (attempt.Exchange.Response.Cookies.Any(static cookie => cookie.Split('=', 2) is [_, not []]))
        {
            headers.Add($"Cookie: {KnownValue.ReferenceTo(attempt, "response.headers.Set-Cookie")}");
        }

        // The user's file may have an API key. Generated files refer to it, and never contain it.
        if (headers is [] && attempt.Step.Route is null && !usesKnownLogin)
        {
            headers.AddRange(SenderOf(attempt).Select(static header => header.Split(':')[0])
                .Select(name => $"{name}: {KnownValue.ReferenceTo(attempt, $"request.headers.{name}")}"));
        }

        if (headers is not [])
        {
            _logins.Add(new InputValue(string.Join('\n', headers), attempt.Step));
        }
    }

    /// <summary>Returns the steps that have written what a refused request uses, beginning with the table that it has used last.</summary>
    public IEnumerable<Attempt> WritersFor(Attempt refused)
    {
        HashSet<string> present = [.. refused.Step.Sequence().Select(static step => step.FullName)];
        IEnumerable<Attempt> writers =
            from writer in _attempts
            where !present.Contains(writer.Step.FullName)
            let table = Array.FindIndex(refused.Tables, writer.Writes)
            where table >= 0
            let closeness = writer.Exchange.Route.Pattern.AsSpan().CommonPrefixLength(refused.Step.Route!.Shape.Pattern)
            orderby writer.Exchange.Request.Method == "DELETE", table, closeness descending
            select writer;
        return writers.DistinctBy(static writer => writer.Step.FullName);
    }

    /// <summary>Returns references to the values that may suit an input, the best first.</summary>
    /// <param name="route">The route of the input.</param>
    /// <param name="input">The input.</param>
    /// <param name="tables">The tables in which the route has looked for something.</param>
    public (InputValue Value, bool IsGood)[] ValuesFor(SearchedRoute route, RouteInput input, string[] tables)
    {
        string subject = SubjectOf(route, input);
        bool isKey = InputNames.IsKey(input);
        string quote = input.Kind is InputKind.Integer or InputKind.Decimal ? string.Empty : "\"";
        IEnumerable<(KnownValue Known, int Score)> ranked =
            from known in _values
            where known.Source.Step.Route != route && Fits(known.Sample, input, isKey)
            let score = isKey ? ScoreAsKey(known, input, subject) : ScoreByName(known, input, subject)
            where score > 0
            let isRead = known.IsStored && tables.Any(table => TableNames.Matches(table, known.Subject))
            orderby score + (isRead ? 5 : 0) + (known.IsStored ? 2 : 0) descending, known.Source.Step.Route is null
            select (known, score);

        // A later step that changes the same row shows the same key again.
        return
        [
            .. ranked.DistinctBy(static one =>
                (one.Known.Subject, one.Known.Name, one.Known.IsKey ? one.Known.Source.Step.Name : one.Known.Sample))
                .Select(one =>
                    (Value: new InputValue($"{quote}{one.Known.Reference}{quote}", one.Known.Source.Step), one.Score >= GoodScore))
                .DistinctBy(static one => one.Value).Take(Suggestions),
        ];
    }

    private static IEnumerable<string> SenderOf(Attempt attempt) => attempt.Exchange.Request.Headers
        .Where(static header => !ImpersonalHeaders.Any(name => header.StartsWith(name, StringComparison.OrdinalIgnoreCase)));

    private static string SubjectOf(SearchedRoute route, RouteInput input)
    {
        if (InputNames.IsId(input.Name) && InputNames.SubjectOf(input.Name) is [_, ..] named)
        {
            return named;
        }

        // An "id" belongs to the object around it, or to the path before it.
        RouteInput? parent = route.Inputs.Except(route.Shape.Inputs).FirstOrDefault(other => other.Children.Contains(input));
        string path = route.Shape.Template.Split($"{{{input.Name}}}")[0];
        return parent?.Name ?? path;
    }

    private static bool Fits(string sample, RouteInput input, bool isKey) => input.Kind switch
    {
        InputKind.Integer =>
            (isKey || input.Place == InputPlace.Path || InputNames.Has(input.Name, "version|number|code")) && long.TryParse(sample, out _),
        InputKind.Decimal => decimal.TryParse(sample, CultureInfo.InvariantCulture, out _),
        InputKind.Guid => Guid.TryParse(sample, out _),
        _ => input.Kind is InputKind.Text or InputKind.Unknown,
    };

    // The last segment of a path counts most: /orders/{orderId}/items/{id}.
    private static int Closeness(string subject, KnownValue known) =>
        subject.Split('/').Where(static part => part is [not '{', ..]).Reverse()
        .Select((noun, distance) => (10 * InputNames.Similarity(noun, known.Subject)) - (11 * Math.Min(distance, 1))).Append(0).Max();

    private static int ScoreAsKey(KnownValue known, RouteInput input, string subject)
    {
        if (known.IsKey)
        {
            bool isOfParentPath = known.IsStored && subject.TrimEnd('/') == known.Source.Step.Route?.Shape.Template;
            return Closeness(subject, known) + (isOfParentPath ? GoodScore : 0) + (known.IsStored ? 3 : 0);
        }

        // A foreign key, or a public ID beside the primary key.
        return InputNames.Similarity(known.Name, input.Name) == 3 ? GoodScore : InputNames.IsId(known.Name)
            ? Closeness(subject, known) / 10
            : 0;
    }

    private static int ScoreByName(KnownValue known, RouteInput input, string subject)
    {
        const string Code = "(token|code|otp|key)$", Amount = "amount|total|price";
        int similarity = Math.Max(InputNames.Similarity(known.Name, input.Name),
            InputNames.Similarity(InputNames.StemOf(known.Subject) + known.Name, input.Name));
        bool areCodes = InputNames.Has(input.Name, Code) && InputNames.Has(known.Name, Code);
        bool areAmounts = input.Kind == InputKind.Decimal && InputNames.Has(input.Name, Amount) && InputNames.Has(known.Name, Amount);
        if (similarity < 2 && !areCodes && !areAmounts)
        {
            return input.Place == InputPlace.Path && known.IsKey ? Closeness(subject, known) / 10 : 0;
        }

        return 1 + (7 * similarity) + (Closeness(subject, known) / 10) + (areCodes && known.IsMailed
            && !InputNames.Has(input.Name, "refresh|access") ? GoodScore : 0);
    }

    private IEnumerable<InputValue> InventedLogins() =>
    [
        .. _values.Where(static known => known is { IsKey: true, IsStored: true } && InputNames.Similarity(known.Subject, "user") > 1)
            .Take(1)
            .Select(static user => new InputValue($"{GrantHeaders.User}: {user.Reference}", user.Source.Step)),
        new($"{GrantHeaders.User}: 00000000-0000-4000-8000-00000000000{InputValue.UserNumber}"),
        new($"{GrantHeaders.User}: {InputValue.UserNumber}"),
    ];
}
