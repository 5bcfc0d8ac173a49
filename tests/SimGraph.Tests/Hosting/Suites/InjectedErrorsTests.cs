using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Posix.Causes;
using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;
using Xunit.Sdk;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class InjectedErrorsTests
{
    [Theory]
    [InlineData("wrapped", false, true)]
    [InlineData("quoted", false, true)]
    [InlineData("status", true, true)]
    [InlineData("status", false, false)]
    [InlineData("value", true, false)]
    [InlineData("same text", false, false)]
    [InlineData("mistake", true, false)]
    public void Only_a_failure_by_the_error_of_a_fault_is_excused(string kind, bool followsFault, bool isExcused)
    {
        var touched = new Trail { HasFailed = true, Fault = new FaultMark("crash", new World(new() { Seed = 1 }).Harness, 1, default) };
        var injected = new IOException("The line is dead");
        Exception failure = kind switch
        {
            "wrapped" => new InvalidOperationException("Not saved", injected),
            "quoted" => new XunitException($"Expected: null\nActual: {injected.Message}"),
            "status" => new XunitException("Expected: OK\nActual: InternalServerError"),
            "value" => new XunitException("Expected: 30\nActual: 60"),
            "same text" => new IOException(injected.Message),
            _ => new AggregateException(injected, new InvalidCastException()),
        };
        var causes = new ExceptionCauses(
            [new(injected, default, touched), new(failure, default, followsFault ? touched : Trail.Empty)], static _ => false);
        var result = new TestRunResult
        {
            ExceptionType = failure.GetType().FullName,
            Message = $"{failure.Message}\n   at Shop.Tests.Retries_after_ServiceUnavailable()",
        };

        Assert.Equal(!isExcused, InjectedErrors.Judge(result with { Verdict = TestVerdict.Failed }, causes).IsFailure);
        Assert.True(InjectedErrors.Judge(result with { Verdict = TestVerdict.Hung }, causes).IsFailure);
    }
}
