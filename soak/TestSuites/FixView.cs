// If the same routes have a new error, repro cannot tell whether the recorded finding is gone, because that error may be the old damage in
// another form. The new findings are listed separately from the others, and minor ones are omitted.

using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Fixes;

namespace SimGraph.Soak.TestSuites;

/// <summary>Prints what a new search has found: first whether the recorded finding is gone, and then the others.</summary>
internal static class FixView
{
    /// <param name="known">The recorded finding.</param>
    /// <param name="answer">The result of the search.</param>
    /// <param name="state">Whether the recorded finding is gone, regardless of new ones.</param>
    /// <param name="terminal">The destination.</param>
    public static void Write(KnownFailure known, FixAnswer answer, FixState state, Terminal terminal)
    {
        TestFinding[] others = [.. answer.Others.Where(static other => !other.IsMinor)];
        terminal.Out.WriteLine();
        if (answer.Found is null && others is [])
        {
            return;
        }

        TestFinding[] all = answer.Found is null ? others : [answer.Found, .. others];
        terminal.Out.WriteLine(state switch
        {
            FixState.Fixed => "The recorded finding is gone.",
            FixState.StillFails => "The recorded finding is still there.",
            _ => "The search has not shown the recorded finding again, but it may remain.",
        });
        SuiteView.WriteFindings(all.Where(known.StandsFor).Select(SuiteView.Abridge), terminal);
        foreach (var group in all.Where(one => !known.StandsFor(one)).GroupBy(known.IsNew).OrderByDescending(static one => one.Key))
        {
            terminal.Out.WriteLine();
            terminal.Out.WriteLine(group.Key ? "New findings:" : "Other findings:");

            // There is no page, so the finding that decides the answer is printed in full.
            ILookup<bool, TestFinding> decides = group.ToLookup(one => one == answer.Found);
            SuiteView.WriteFindings([.. decides[true].Select(SuiteView.Abridge), .. BriefFindings.Fit(decides[false], [])], terminal);
        }

        terminal.Out.WriteLine();
    }
}
