// A finding is a kind of violation that has a name, by which a test can accept it. What a test has accepted, and what the rule for stops
// has allowed, are counters. So they add up over the runs of a campaign, and a pass can name them.

using System.IO.Enumeration;

namespace SimGraph.Simulation.Kernel;

/// <summary>Names, orders and accepts the violations of one run.</summary>
internal sealed class RunFindings(Action<string, long> count)
{
    private const string AcceptedPrefix = "accepted: ", HarmlessPrefix = "no leak: ", UnawaitedPrefix = "failed and kept: ";
    private const string OpposedPrefix = "opposite locks: ";

    private readonly List<string> _accepted = [];

    public bool AcceptsAny => _accepted.Count > 0;

    /// <summary>
    /// A leak has the name of its work. Another finding has that of its check, and of the method that has thrown or hangs. A failed
    /// assertion also has its lines.
    /// </summary>
    public static string NameOf(Violation violation) => violation switch
    {
        { Leak: { } work, Detail: StopPolicy.CancelledWork } => NameOfCancelled(work),
        { Leak: { } work } => work,
        _ => $"{ViolationSignature.Of(violation)}{(violation.Thrower is { } frame ? $" in {frame.Method}" : null)}"
            + (violation.Place is { } lines ? $" at {lines}" : null),
    };

    /// <summary>This name does not accept the same work if it continues.</summary>
    public static string NameOfCancelled(string work) => $"cancelled {work}";

    /// <summary>Is lower for a worse violation. A leak of the user comes before exceptions, because it often causes them.</summary>
    public static int RankOf(Violation violation) => violation switch
    {
        { Class: ViolationClass.Leak, Detail: StopPolicy.CancelledWork } => (int)ViolationClass.Harness + 2,
        { IsOfPackage: true } => (int)ViolationClass.Harness + 1,
        _ => (int)violation.Class,
    };

    /// <summary>A run that does not repeat, or that the simulator could not finish, proves nothing.</summary>
    public static bool CanBeAccepted(Violation violation) =>
        violation.Class is not (ViolationClass.Nondeterminism or ViolationClass.Harness);

    /// <summary>Returns the sentences with which a pass names what it has accepted or allowed; empty if there is nothing.</summary>
    public static string Describe(IReadOnlyDictionary<string, long> counters)
    {
        string Sentence(string start, string prefix, Func<long, bool> isListed) => string.Join(
            "; ", counters.Where(one => one.Key.StartsWith(prefix, StringComparison.Ordinal) && isListed(one.Value))
                .Select(one => one.Key[prefix.Length..]).Order(StringComparer.Ordinal)) is [_, ..] names ? $" {start}: {names}." : "";

        return Sentence("Accepted", AcceptedPrefix, static count => count > 0)
            + Sentence("Accepted, but never found", AcceptedPrefix, static count => count == 0)
            + Sentence("Alive after a stop, but no leak", HarmlessPrefix, static _ => true)
            + Sentence("Failed, and not awaited by the end of the run", UnawaitedPrefix, static _ => true)
            + Sentence("Locks in opposite orders, which no run could turn into a deadlock", OpposedPrefix, static _ => true);
    }

    public static bool IsOfHarmless(string counter) => counter.StartsWith(HarmlessPrefix, StringComparison.Ordinal);

    /// <exception cref="ArgumentException">A name is blank, or would match every finding.</exception>
    public static void Validate(IEnumerable<string> names)
    {
        ArgumentNullException.ThrowIfNull(names);
        if (names.Any(static name => string.IsNullOrWhiteSpace(name?.Replace('*', ' '))))
        {
            throw new ArgumentException("an accepted finding needs its name, as the message of the failing test shows it", nameof(names));
        }
    }

    public void Accept(IReadOnlyList<string> names)
    {
        Validate(names);
        foreach (string name in names)
        {
            _accepted.Add(name);
            count(AcceptedPrefix + name, 0);
        }
    }

    /// <summary>Whether a finding is accepted, which then counts as found.</summary>
    public bool Accepts(string name)
    {
        string? match = _accepted.Find(one => one == name || FileSystemName.MatchesSimpleExpression(one, name, ignoreCase: false));
        if (match is not null)
        {
            count(AcceptedPrefix + match, 1);
        }

        return match is not null;
    }

    /// <summary>A name without lines survives edits, and accepts all assertions of its method.</summary>
    public bool Accepts(Violation violation) =>
        AcceptsAny && CanBeAccepted(violation) && (Accepts(NameOf(violation)) || Accepts(NameOf(violation with { Place = null })));

    public void CountOpposedLocks(string places) => count(OpposedPrefix + places, 1);

    public void CountUnawaited(string task) => count(UnawaitedPrefix + task, 1);

    public void CountHarmless(string name, string reason) => count($"{HarmlessPrefix}{name} ({reason})", 1);
}
