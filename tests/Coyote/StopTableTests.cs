using SimGraph.Coyote;
using StopTable;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

public sealed class StopTableTests
{
    [Theory, MemberData(nameof(StopCase.Names), MemberType = typeof(StopCase))]
    public void A_Coyote_test_has_the_verdict_of_the_table(string row) => StopCase.Named(row).Check((allows, accepted) => CoyoteTest.Run(
        _ => StopCase.Named(row).RunAsync(), new() { Schedules = 20, AllowsCancelledLoops = allows, Accept = accepted }));
}
