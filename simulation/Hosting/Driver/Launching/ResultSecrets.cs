using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Requests.Generation;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Driver.Launching;

// What the driver sends back to later runs stays as it is: the names of tests and routes, the trials, and the requests that serve as
// partners. Otherwise a password such as "Test123" would rename the test Test1234.
/// <summary>Hides secrets in those parts of the result of tests that reports show.</summary>
internal sealed class ResultSecrets(SecretValues secrets)
{
    public TestRunResult Hide(TestRunResult result) => secrets.IsEmpty ? result : result with
    {
        Signature = secrets.Hide(result.Signature),
        Message = secrets.Hide(result.Message),
        Explanation = [.. result.Explanation.Select(secrets.Hide)],
        Timeline = [.. result.Timeline.Select(InAllTexts)],
        Stop = result.Stop is { } stop ? InAllTexts(stop) : null,
        Requests = result.Requests is { } requests ? Hide(requests) : null,
        Http = result.Http is { } http ? Hide(http) : null,
        SecretFiles = [.. secrets.Files],
    };

    private T InAllTexts<T>(T record)
        where T : notnull => RecordCodec.WithTexts(record, secrets.Hide);

    private RequestReport Hide(RequestReport report) => report with
    {
        Requests = [.. report.Requests.Select(request => request with { Gaps = [.. request.Gaps.Select(InAllTexts)] })],
        References = [.. report.References.Select(Hide)],
        Trials = [.. report.Trials.Select(Hide)],
        Obstacle = report.Obstacle is { } obstacle ? InAllTexts(obstacle) : null,
        Gaps = [.. report.Gaps.Select(InAllTexts)],
    };

    private TrialResult Hide(TrialResult result) => RecordCodec.WithTexts(result, secrets.HideWithVariants) with { Trial = result.Trial };

    private HttpReport Hide(HttpReport report) => report with
    {
        Problems = [.. report.Problems.Select(secrets.Hide)],
        Generated = report.Generated is { } found ? found with { Files = [.. found.Files.Select(Hide)] } : null,
    };

    // Only comments quote the application. The requests have invented values, which may equal a weak password and must still be sent.
    private GeneratedFile Hide(GeneratedFile file) => file with
    {
        Text = string.Join('\n', file.Text.Split('\n').Select(line => line is ['#', ' ', not '@', ..] ? secrets.Hide(line) : line)),
        Refusal = file.Refusal is { } refusal ? secrets.Hide(refusal) : null,
    };
}
