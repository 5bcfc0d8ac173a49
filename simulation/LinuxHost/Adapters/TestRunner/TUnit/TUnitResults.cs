using Microsoft.Testing.Platform.Extensions;
using Microsoft.Testing.Platform.Extensions.Messages;
using SimGraph.Hosting.Suites.Model;
using TUnit.Engine.Exceptions;

namespace SimGraph.TestRunner.TUnit;

/// <summary>Receives the results of tests from Microsoft.Testing.Platform.</summary>
internal sealed class TUnitResults(Session session, IReadOnlyList<TestMethod> tests) : IDataConsumer
{
    private readonly ILookup<string, TestMethod> _byId = tests
        .SelectMany(static test => test.Key.Split('\n'), static (test, id) => (Test: test, Id: id))
        .ToLookup(static row => row.Id, static row => row.Test, StringComparer.Ordinal);

    public Type[] DataTypesConsumed => [typeof(TestNodeUpdateMessage)];

    public string Uid => "SimGraph";

    public string Version => "1.0.0";

    public string DisplayName => Uid;

    public string Description => Uid;

    public Task<bool> IsEnabledAsync() => Task.FromResult(true);

    public Task ConsumeAsync(IDataProducer dataProducer, IData value, CancellationToken cancellationToken)
    {
        TestNode node = ((TestNodeUpdateMessage)value).TestNode;

        // The test is null for a dependency of a requested test, and for a failure of the session.
        TestMethod? test = _byId[node.Uid.Value].FirstOrDefault();
        switch (node.Properties.SingleOrDefault<TestNodeStateProperty>())
        {
            case null or DiscoveredTestNodeStateProperty or InProgressTestNodeStateProperty:
                break;
            case PassedTestNodeStateProperty when test is not null:
                session.Passed(test);
                break;
            case SkippedTestNodeStateProperty skipped when test is not null:
                session.Skipped(test, skipped.Explanation);
                break;
            case not (PassedTestNodeStateProperty or SkippedTestNodeStateProperty) and var state:
                Fail(test, state);
                break;
        }

        return Task.CompletedTask;
    }

    private void Fail(TestMethod? test, TestNodeStateProperty state)
    {
        Exception? failure = state switch
        {
            FailedTestNodeStateProperty failed => failed.Exception,
            ErrorTestNodeStateProperty error => error.Exception,
            TimeoutTestNodeStateProperty timeout => timeout.Exception,
            _ => null,
        };

        // TUnit wraps the test's exception in order to shorten its stack trace.
        failure = TUnitFailedException.Unwrap(failure);
        session.Failed(test, failure?.GetType().FullName, failure?.Message ?? state.Explanation, failure?.StackTrace);
    }
}
