using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using Xunit;

namespace SimGraph.Tests.Rules.Search;

/// <summary>Chooses among requests of one route that make the same calls.</summary>
public sealed class RequestTargetsTests
{
    private readonly RequestTargets _targets = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_generated_request_never_displaces_that_of_the_user(bool hasBegun)
    {
        Add("full", columns: 5, isGenerated: true);
        Add("own", columns: 1);

        Assert.Equal(["own", "full"], from one in _targets.Distinct(one => hasBegun && one.Test.Name == "full") select one.Test.Name);
    }

    [Fact]
    public void The_request_that_changes_more_columns_is_searched()
    {
        Add("none", columns: 1);
        Add("some", columns: 2);

        Assert.Equal("some", Assert.Single(_targets.Distinct(static _ => false)).Test.Name);
    }

    private void Add(string test, int columns, bool isGenerated = false)
    {
        var request = new ObservedRequest(0, Route.Parse("POST /a")) { Test = test, Status = 200, Calls = [new("UPDATE a", "db")] };
        var report = new ObserveReport { Requests = [request] };
        _targets.Add(new ObservedTest(test, report) { Subject = isGenerated ? request.Route : null, ChangedColumns = [columns] });
    }
}
