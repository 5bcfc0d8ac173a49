using SimGraph.Hosting.Guest.Suites.Observations;
using SimGraph.Hosting.Model.Suites;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class InjectedErrorsTests
{
    [Theory]
    [InlineData("Shop.SaveException: Not saved\n ---> System.IO.IOException: The line is dead", true)]
    [InlineData("Xunit.Sdk.EqualException: Expected: OK\nActual: InternalServerError", true)]
    [InlineData("Xunit.Sdk.EqualException: Expected: 30\nActual: 60\n   at Shop.Tests.Retries_after_ServiceUnavailable()", false)]
    [InlineData("System.InvalidOperationException: The transaction has completed", false)]
    [InlineData("System.AggregateException: (The line is dead)\n ---> System.NullReferenceException: No object", false)]
    public void Only_a_failure_that_quotes_the_error_of_a_fault_is_excused(string message, bool isExcused)
    {
        var errors = new InjectedErrors();
        errors.OnRethrow(new IOException("The line is dead"));
        errors.OnRethrow(new InvalidOperationException("The transaction has completed"));

        Assert.Equal(!isExcused, errors.Judge(new TestRunResult { Verdict = TestVerdict.Failed, Message = message }).IsFailure);
        Assert.True(errors.Judge(new TestRunResult { Verdict = TestVerdict.Hung, Message = message }).IsFailure);
    }
}
