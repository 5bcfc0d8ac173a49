using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Substitution;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Model;

// Every text is searched, so a new field of a result needs no code here. The exceptions are the names and requests that the driver looks
// up or sends to later runs. Otherwise a password such as "Test123" would rename the test Test1234.
/// <summary>Hides secrets in the result of tests.</summary>
internal sealed class ResultSecrets(SecretValues secrets)
{
    public TestRunResult Hide(TestRunResult result) => secrets.IsEmpty ? result : HideInParts(result) with
    {
        Test = result.Test,
        PassedOnSharedServers = result.PassedOnSharedServers,
        ReadFields = result.ReadFields,
        WrittenFields = result.WrittenFields,
        SecretFiles = [.. secrets.Files],
    };

    private T HideInParts<T>(T record)
        where T : notnull => RecordCodec.Copy(record, Substitute);

    private object? Substitute(object value) => value switch
    {
        string text => secrets.Hide(text),
        TestMethod or Route or SourceFrame or RunInputs or RequestTrial or RequestMessage or HostSurvey or StopMoment => value,
        TrialResult result => RecordCodec.Copy(result, SubstituteInTrial) with { Trial = result.Trial },
        ObservedRequest request => HideInParts(request) with { Test = request.Test },
        HttpReport report => HideInParts(report) with { SuspectSettings = report.SuspectSettings },
        SubstitutionReport report => HideInParts(report) with { Program = report.Program },
        GeneratedRequests found => HideInParts(found) with { Current = found.Current, Screened = found.Screened },
        ObservedTest test => HideInParts(test) with { Name = test.Name, Class = test.Class },
        GeneratedFile file => HideInParts(file) with { Name = file.Name, Text = HideInComments(file.Text) },
        _ => null,
    };

    private string? SubstituteInTrial(object value) => value is string text ? secrets.HideWithVariants(text) : null;

    // Only comments quote the application. The requests have invented values, which may equal a weak password and must still be sent.
    private string HideInComments(string file) =>
        string.Join('\n', file.Split('\n').Select(line => line is ['#', ' ', not '@', ..] ? secrets.Hide(line) : line));
}
