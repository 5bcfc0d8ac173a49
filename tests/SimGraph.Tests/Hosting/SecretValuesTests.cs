using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Requests.Outcomes;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class SecretValuesTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(1200)]
    public void A_fresh_key_that_is_derived_from_a_secret_is_hidden_too(int number)
    {
        const string Secret = "hunter2-abc9";

        Assert.Equal("hunter '***'", new SecretValues([Secret]).HideWithVariants($"hunter '{RequestValues.Fresh(Secret, number)}'"));
    }
}
