using System.Text.Json.Serialization;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Generation;

/// <summary>A generated <c>.http</c> file. Its last request belongs to its route, and the others prepare that.</summary>
/// <param name="Name">Its name without the extension, such as <c>post-orders</c>.</param>
/// <param name="Route">The route.</param>
/// <param name="Text">The content.</param>
internal sealed record GeneratedFile(string Name, Route Route, string Text)
{
    /// <summary>Takes the place of a class in the name of its test.</summary>
    public const string TestClass = "generated";

    private const int NameLengthMax = 80;
    private const string CrashSuffix = ".500";

    /// <summary>Why the route is not reached, as a phrase that follows "The best request"; null if this file is not about that.</summary>
    [JsonIgnore]
    public string? Refusal { get; init; }

    [JsonIgnore]
    public int RefusalStatus { get; init; }

    /// <summary>See <see cref="Attempt.Cause"/>.</summary>
    [JsonIgnore]
    public string? Cause { get; init; }

    /// <summary>Whether it runs as a test. A request that has merely changed nothing does, unless it is a form.</summary>
    internal bool IsTest => Refusal is null || Statuses.IsSuccess(RefusalStatus);

    internal string TestName => $"{TestClass}.{Name}";

    internal bool ShowsServerError => Name.EndsWith(CrashSuffix, StringComparison.Ordinal);

    /// <summary>Returns a name that is not yet taken, and takes it.</summary>
    public static string NameOf(RouteShape shape, HashSet<string> taken)
    {
        string letters = string.Concat($"{shape.Method} {shape.Template}".Take(NameLengthMax)
            .Select(static one => char.IsAsciiLetterOrDigit(one) ? char.ToLowerInvariant(one) : ' '));
        string name = string.Join('-', letters.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return Enumerable.Range(2, taken.Count).Select(number => $"{name}-{number}").Prepend(name).First(taken.Add);
    }

    public static GeneratedFile OfSuccess(RequestStep step, int index) =>
        index == 0 ? Of(step, string.Empty, "succeeds") : Of(step, $".{index + 1}", "succeeds with other statements");

    public static GeneratedFile OfCrash(Attempt crash) => Of(crash.Step, CrashSuffix, "gets status 500");

    /// <param name="best">The request that has come furthest.</param>
    /// <param name="awaitsLogin">Whether the search has been stopped before it has given the route a login.</param>
    public static GeneratedFile OfRefusal(Attempt best, bool awaitsLogin)
    {
        string refusal = awaitsLogin && best.Exchange.AsksForLogin ? "had no login, and the search has ended before it could try one"
            : best.Exchange.Describe() + (best.IsAccepted ? ", but changed no row or server" : null);

        // A successful answer may have the rows of a real database.
        string shown = best.IsAccepted ? "changed no row or server" : refusal;
        GeneratedFile file = Of(best.Step, string.Empty, $"is not reached: the best request {shown}");
        int status = best is { IsAccepted: true, MayBeRefusedForm: true } ? Statuses.BadRequest : best.Exchange.Status;
        return file with { Refusal = refusal, RefusalStatus = status, Cause = best.Cause };
    }

    private static GeneratedFile Of(RequestStep step, string suffix, string outcome) => new(
        step.Route!.Name + suffix,
        step.Route.Route,
        $"# {step.Route.Route} {outcome}.\n# To keep this file, move it into the folder of the project.\n"
            + HttpStepText.Host + SequenceRunner.TextOf(step));
}
