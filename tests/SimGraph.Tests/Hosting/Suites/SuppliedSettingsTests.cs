using SimGraph.Hosting.Suites.Driver.Applications;
using SimGraph.Hosting.Suites.Model;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SuppliedSettingsTests
{
    [Fact]
    public void A_value_that_breaks_the_start_is_withheld_and_a_required_one_is_supplied()
    {
        string[] missing = ["Database", "AppConfig"];

        (string[] withheld, _) = SuppliedSettings.Choose(keys => keys is ["AppConfig"] ? Run(true) : Run(false, [.. missing.Except(keys)]));

        Assert.Equal(["AppConfig"], withheld);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void An_unused_value_is_withheld_if_the_application_starts_without_it(bool startsWithout, int expected) =>
        Assert.Equal(expected, SuppliedSettings.Choose(keys => keys is [] ? Run(true, "Audit") : Run(startsWithout)).Withheld.Length);

    [Fact]
    public void If_no_attempt_gets_further_the_first_failure_is_reported()
    {
        TestRunResult first = Run(false, "Database");

        Assert.Same(first, SuppliedSettings.Choose(keys => keys is [] ? first : Run(false)).Result);
    }

    [Fact]
    public void A_supplied_value_does_not_hide_a_later_failure_of_the_start()
    {
        TestRunResult later = new() { Http = new() { MissingSettings = ["Shop", "AppConfig"] } };

        Assert.Same(later, SuppliedSettings.Choose(keys => keys is [] ? Run(false, "AppConfig") : later).Result);
    }

    private static TestRunResult Run(bool hasStarted, params string[] suspects) =>
        new() { Http = new() { HasStarted = hasStarted, SuspectSettings = suspects } };
}
