using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Generation;

/// <summary>A step that has been sent after its sequence, and how far it has come.</summary>
internal sealed partial class Attempt(RequestStep step, Exchange exchange)
{
    public RequestStep Step => step;

    public Exchange Exchange => exchange;

    /// <summary>Some applications refuse with status 200.</summary>
    public string Refusal => field ??= exchange.Refusal;

    /// <summary>Its distinct statements without their conditions and values.</summary>
    public string[] Statements => field ??=
    [
        .. exchange.Calls.Where(static call => TableNames.ReadsTable(call) || TableNames.WritesTable(call))
            .SelectMany(static call => call.Statements)
            .Select(static sql => sql.Facts.Outline.ToUpperInvariant().Split(" SET ")[0]).Distinct(),
    ];

    /// <summary>The tables that it has used, the latest first.</summary>
    public string[] Tables => field ??=
    [
        .. exchange.Calls.Reverse().SelectMany(static call => TableNames.ReadBy(call).Concat(TableNames.WrittenBy(call))).Distinct(),
        .. exchange.Page.SessionReads.Reverse().Select(SessionKeys.TableOf),
    ];

    /// <summary>The inputs that the refusal names.</summary>
    public RouteInput[] Blamed => field ??= [.. step.Route!.Inputs.Where(input => InputNames.IsMentioned(input.Name, Refusal))];

    /// <summary>Whether it has succeeded, and has had an effect if its method promises one.</summary>
    public bool Reaches => IsAccepted && (step.Route!.Writes ? HasEffect : !IsTurnedAway);

    /// <summary>Whether the handler has only looked at the session, and has then refused or redirected the request.</summary>
    public bool IsTurnedAway =>
        exchange is { Calls: [], Page.HasPage: false, Status: >= 300 } && exchange.Page.SessionReads.Any() && !HasEffect;

    public bool IsAccepted => exchange.IsSuccess;

    public bool HasEffect => exchange.Rows.Count + exchange.Mail.Count > 0 || exchange.StateCookies.Any()
        || exchange.Calls.Any(static call => call.Effect is not null) || KnownValue.In(this).Any(static value => value.IsToken);

    /// <summary>A page or a redirect says nothing about success.</summary>
    public bool MayBeRefusedForm => (exchange.Page.HasPage || exchange.RedirectPath is not null) && !Reaches;

    /// <summary>A larger value is closer to reaching the route.</summary>
    public (bool, int, int, int) Progress => (IsAccepted && !MayBeRefusedForm, Statements.Length, Stage, -Blamed.Length);

    /// <summary>Is equal for attempts that are refused for the same reason.</summary>
    public string Signature =>
        $"{exchange.Status} {Statements.Length} {exchange.Error?.Frames.ElementAtOrDefault(0)?.Place} {Values().Replace(Refusal, "_")} "
        + Values().Replace($"{exchange.RedirectPath}", "_")
        + (IsTurnedAway ? $" {step.HasLogin} {string.Join(' ', exchange.Page.SessionReads)}" : null);

    /// <summary>Why it has not reached its route, in words that are the same for other routes with that obstacle.</summary>
    public string Cause => exchange switch
    {
        { Lack: { } lack } => lack,
        { AsksForLogin: true } => "no login was found that the route accepts",
        { Status: Statuses.Forbidden } => "the user lacks a right",
        { Status: Statuses.NotFound } => "the request names nothing that exists (status 404)",
        { Status: RequestOutcome.Hung } => "the request gets no response",
        { Error.Types: [.., var type], Status: >= RequestOutcome.Threw } => $"the application throws {type}",
        _ when IsTurnedAway => "the session lacks a value",
        _ when IsAccepted => "the request changes no row or server",
        _ when Blamed is not [] || exchange.Page.HasPage => "the application refuses the generated values",
        _ => $"the request gets status {exchange.Status}",
    };

    [GeneratedRegex(@"\S*(\d|anna|bert)\S*")]
    private static partial Regex Values();

    // The order in which ASP.NET Core checks a request. A handler that has found its rows comes last.
    private int Stage => exchange.Status switch
    {
        _ when exchange.AsksForLogin => 0,
        Statuses.Forbidden => 1,
        _ when exchange.Route != step.Route!.Route => 1,
        Statuses.NotFound or RequestOutcome.Threw => 2,
        _ => Statements is [] ? 2 : 3,
    };

    public bool IsBetterThan(Attempt? other) => other is null || Progress.CompareTo(other.Progress) > 0;

    public bool Writes(string table) => exchange.Rows.Any(row => TableNames.Matches(table, row.Table));
}
