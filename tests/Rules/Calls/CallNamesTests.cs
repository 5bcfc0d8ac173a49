using SimGraph.Rules.Calls;
using Xunit;

namespace SimGraph.Tests.Rules.Calls;

public sealed class CallNamesTests
{
    [Theory]
    [InlineData("POST /***/to/***/send", true)]
    [InlineData("POST /***/from/***/send", false)]
    [InlineData("POST /***/edit", false)]
    [InlineData("POST /*/to/*/send", false)]
    public void A_recorded_name_without_its_secrets_still_finds_its_call(string recorded, bool isSame) =>
        Assert.Equal(isSame, CallMatching.AreSame("POST /madeup/to/other/send", recorded));
}
