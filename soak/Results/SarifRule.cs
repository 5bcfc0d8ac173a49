using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Requests;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.Results;

/// <summary>Describes the rule of a finding. Code scanning requires all four texts, and takes 1,024 characters of a description.</summary>
internal sealed record SarifRule(string Id, string Title, string Description, string Help)
{
    private const string Reproduce = "The command in the finding's last lines reproduces it.";

    public static SarifRule Of(Finding finding)
    {
        // A scenario chooses the names of its checks freely.
        string id = string.IsNullOrWhiteSpace(finding.Rule) ? $"{finding.Violation.Class}"
            : FindingExcerpt.Of(finding.Rule, GitHubLimits.NameLength);
        if (RequestRules.All.FirstOrDefault(one => one.Name == id) is { } rule)
        {
            return new(id, id, rule.Claim, $"{rule.Repair} SimGraph's manual has an example: docs/reference/rules.md#{id}");
        }

        if (Enum.GetNames<TestVerdict>().Contains(id) && TextsOf(Enum.Parse<TestVerdict>(id)) is var (title, description))
        {
            return new(id, title, description, $"{Reproduce} SimGraph's manual explains such findings: docs/guide/flaky-tests.md");
        }

        return new(id, id, $"The check {id} has failed. {DescriptionOf(finding.Violation.Class)}", Reproduce);
    }

    private static (string Title, string Description)? TextsOf(TestVerdict verdict) => verdict switch
    {
        TestVerdict.Failed => ("A test fails", "A test passes under every legal order of threads and timers."),
        TestVerdict.Hung => ("A test hangs", "A test or a request ends, without a deadlock or an endless wait."),
        TestVerdict.CollectionRace => (
            "Threads race on a collection", "No thread uses a collection that is not thread-safe while another one changes it."),
        TestVerdict.UnobservedException => ("An exception is not observed", "Some code observes the exception of each task that fails."),
        TestVerdict.Leak => (
            "Work outlives its owner", "No task, thread, timer, socket or file outlives its test, or the stop of its owner."),
        TestVerdict.NotSimulated => ("A test cannot be simulated", "A test needs only what the simulator has."),
        TestVerdict.NotRepeatable => ("A seed does not repeat", "Two runs of a test with the same seed are equal."),
        TestVerdict.ServerError =>
            ("A request gets status 500", "Without a fault, a request succeeds, or is refused with a status below 500."),
        TestVerdict.DataRace => ("Data race", "Two threads do not use a field without synchronization if one of them writes it."),
        _ => null,
    };

    private static string DescriptionOf(ViolationClass kind) => kind switch
    {
        ViolationClass.Safety => "The system has done something that it must never do.",
        ViolationClass.Liveness => "The system has not made the required progress.",
        ViolationClass.Leak => "A task, timer, connection or file has outlived the stop of its owner.",
        ViolationClass.Nondeterminism => "Two runs of one seed differ.",
        ViolationClass.Unhandled => "The program has thrown an exception that nothing has caught.",
        _ => "The simulator has failed, or a run has exceeded its limits.",
    };
}
