using SimGraph.Coyote.Tests.Harness;
using SimGraph.Replication.StateMachine;
using Xunit;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>Without switches at the memory of the database, the scenarios here would only repeat those of the other project.</summary>
public sealed class SwitchTests
{
    [Fact]
    public void An_increment_of_a_property_of_the_database_is_lost() => Assert.Contains("writes ClientSession.", Planted.Find(async _ =>
    {
        var session = new ClientSession(1);
        await Race.RunAsync(() => session.LastRequest++, () => session.LastRequest++);
        Assert.Equal(2ul, session.LastRequest);
    }, Sample.Of("lost increment", 600)), StringComparison.Ordinal);
}
