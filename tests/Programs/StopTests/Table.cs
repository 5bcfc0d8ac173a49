using System.Runtime.CompilerServices;
using StopTable;
using Xunit;

namespace StopTests;

/// <summary>The rows of the table of stops. A theory would be one test, with one finding.</summary>
public sealed class Table
{
    [Fact]
    public void Each_row_has_a_test() => Assert.All(StopCase.All, static row => Assert.NotNull(typeof(Table).GetMethod(row.Name)));

    [Fact]
    public Task Awaited_loop() => RunAsync();

    [Fact]
    public Task Cancelled_loop() => RunAsync();

    [Fact]
    public Task Forgotten_reader() => RunAsync();

    [Fact]
    public Task Forgotten_timer() => RunAsync();

    [Fact]
    public Task Forgotten_thread() => RunAsync();

    [Fact]
    public Task Forgotten_inside_DotNet() => RunAsync();

    [Fact]
    public Task Singleton_of_a_host() => RunAsync();

    [Fact]
    public Task Package_that_nothing_resumes() => RunAsync();

    [Fact]
    public Task Package_that_only_ends() => RunAsync();

    [Fact]
    public Task Package_on_a_timer() => RunAsync();

    [Fact]
    public Task Package_that_starts_late() => RunAsync();

    [Fact]
    public Task Static_timer_of_a_package() => RunAsync();

    [Fact]
    public Task Static_timer() => RunAsync();

    [Fact]
    public Task Loop_of_a_static_constructor() => RunAsync();

    [Fact]
    public Task Loop_of_a_static_Lazy() => RunAsync();

    private static Task RunAsync([CallerMemberName] string row = "") => StopCase.Named(row).RunAsync();
}
