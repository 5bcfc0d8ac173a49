using SimGraph.Hosting.Model.Violations;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>
/// Writes a violation for a test report: with the user's frames only, and without the test's machine or the options of <c>host</c>.
/// </summary>
internal static class ViolationText
{
    public const string AvoidChildProcess = "Host an application with WebApplicationFactory, start a server with Testcontainers or "
        + "--compose, or leave the test out with --filter";

    public static string Of(Violation violation) =>
        TestFailureText.WithUserFrames(string.Concat(SectionsOf(violation).Select(section => section switch
        {
            { Kind: SectionKind.Subject } when violation.Machine is null or TestPlan.MachineName => "The test ",
            { Kind: SectionKind.Wait, Machine: TestPlan.MachineName } => $"\n- {section.Text}",
            _ => section.ToString(),
        })));

    /// <summary>Returns the user's frames in the stacks that the text shows, such as those of the threads of a deadlock.</summary>
    public static SourceFrame[] FramesOf(Violation violation) =>
        [.. SectionsOf(violation).SelectMany(static section => TestFailureText.FramesIn(section.Text))];

    public static TestVerdict VerdictOf(Violation violation) => violation switch
    {
        { Name: HostedChecks.CollectionRace } => TestVerdict.CollectionRace,
        { Name: UnfinishedRun.Stuck or UnfinishedRun.EndlessRun } => TestVerdict.NotSimulated,
        { Class: ViolationClass.Liveness } => TestVerdict.Hung,
        { Class: ViolationClass.Leak } => TestVerdict.Leak,
        { Class: ViolationClass.Harness, Name: not UnfinishedRun.EndedWithoutResult } => TestVerdict.NotSimulated,
        _ => TestVerdict.Failed,
    };

    private static IEnumerable<ViolationSection> SectionsOf(Violation violation)
    {
        IEnumerable<ViolationSection> sections = violation.Without(SectionKind.Hint, SectionKind.Tasks).Sections;
        if (StatementFor(violation) is { } statement)
        {
            sections = sections.SkipWhile(IsOfStatement).Prepend(new(SectionKind.Statement, statement));
        }

        // The waits of a stress test's many threads explain nothing.
        return violation.Name == UnfinishedRun.EndlessRun ? sections.TakeWhile(IsOfStatement) : sections;
    }

    private static bool IsOfStatement(ViolationSection section) => section.Kind is SectionKind.Subject or SectionKind.Statement;

    private static string? StatementFor(Violation violation) => violation switch
    {
        { Name: "liveness.deadlock" } => "The test never ends: all threads and tasks wait, and no timer is set.",
        { Class: ViolationClass.Harness } when violation.Frames.Any(StartsProcess) =>
            $"The test starts a child process, which is not simulated. {AvoidChildProcess}.\nIt is started here",
        _ => null,
    };

    private static bool StartsProcess(CodeFrame frame) =>
        frame.Method.StartsWith("System.Diagnostics.Process.Start", StringComparison.Ordinal);
}
