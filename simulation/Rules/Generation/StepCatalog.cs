using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Generation;

/// <summary>The requests that have succeeded, from which later ones take their logins, keys and preconditions.</summary>
internal sealed class StepCatalog
{
    private const int Suggestions = 4;

    private static readonly string[] ImpersonalHeaders =
        ["Accept", "Content-", "Host", "If-", "Idempotency", "User-Agent", GrantHeaders.Claims];

    private readonly List<Attempt> _attempts = [];
    private readonly List<KnownValue> _values = [];
    private readonly List<InputValue> _logins = [];

    public int Count => _attempts.Count;

    public IReadOnlyList<KnownValue> Values => _values;

    /// <summary>Whether logins may be invented, because no route has given one that works.</summary>
    public bool InventsUsers { get; set; }

    /// <summary>A generated login comes first, because the second user can have one too.</summary>
    public IEnumerable<InputValue> Logins =>
    [
        .. _logins.Where(static login => login.Source!.Route is not null)
            .OrderBy(static login => !login.Source!.Route!.IsEntrance).Take(Suggestions),
        .. _logins.Where(static login => login.Source!.Route is null).Take(Suggestions),
        .. InventsUsers ? InventedLogins() : [],
    ];

    public int CountOf(Func<Attempt, bool> matches) => _attempts.Count(matches);

    public bool HasWriterOf(string table) =>
        _attempts.Exists(one => one.Exchange.Rows.Any(row => row.Kind == RowChangeKind.Inserted && TableNames.Matches(table, row.Table)));

    public void Add(Attempt attempt)
    {
        KnownValue[] values = [.. KnownValue.In(attempt)];
        bool usesKnownLogin = _attempts.Exists(other => other.Step == attempt.Step && SenderOf(other).SequenceEqual(SenderOf(attempt)));
        _attempts.Add(attempt);
        _values.AddRange(values);

        List<string> headers =
            [.. values.Where(static one => one.IsToken).Take(1).Select(static one => $"Authorization: Bearer {one.Reference}")];
        if (attempt.Exchange.StateCookies.Any(static cookie => cookie.Split('=', 2) is [_, not []]))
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

    private static IEnumerable<string> SenderOf(Attempt attempt) => attempt.Exchange.Request.Headers
        .Where(static header => !ImpersonalHeaders.Any(name => header.StartsWith(name, StringComparison.OrdinalIgnoreCase)));

    private IEnumerable<InputValue> InventedLogins() =>
    [
        .. _values.Where(static known => known is { IsKey: true, IsStored: true } && InputNames.Has(known.Subject, "users?$")).Take(1)
            .Select(static user => new InputValue($"{GrantHeaders.User}: {user.Reference}", user.Source.Step)),
        new($"{GrantHeaders.User}: 00000000-0000-4000-8000-00000000000{InputValue.UserNumber}"),
        new($"{GrantHeaders.User}: {InputValue.UserNumber}"),
    ];
}
