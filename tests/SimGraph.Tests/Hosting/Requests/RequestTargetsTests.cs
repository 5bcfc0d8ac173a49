using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Testing.Driver.Faults;
using SimGraph.Hosting.Testing.Model;
using SimGraph.Tests.Hosting.Suites;
using Xunit;

namespace SimGraph.Tests.Hosting.Requests;

/// <summary>Chooses among requests of one route that make the same calls.</summary>
public sealed class RequestTargetsTests
{
    private readonly RequestTargets _targets = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_generated_request_never_displaces_that_of_the_user(bool hasBegun)
    {
        Add(new("generated", "full"), columns: 5);
        Add(new("http", "own"), columns: 1);

        Assert.Equal(["own", "full"], from one in _targets.Distinct(one => hasBegun && one.Test.Method == "full") select one.Test.Method);
    }

    [Fact]
    public void The_request_that_changes_more_columns_is_searched()
    {
        Add(new("http", "none"), columns: 1);
        Add(new("http", "some"), columns: 2);

        Assert.Equal("some", Assert.Single(_targets.Distinct(static _ => false)).Test.Method);
    }

    private void Add(TestMethod test, int columns)
    {
        var request = new ObservedRequest(0, Route.Parse("POST /a")) { Test = test.Name, Status = 200, Calls = [new("UPDATE a", "db")] };
        TestRunResult result = ScriptedSuite.Passed with { Requests = new() { Requests = [request] } };
        _targets.Add(test, result with { Http = new() { ChangedColumns = [columns] } }, []);
    }
}
