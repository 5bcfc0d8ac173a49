using SimGraph.Hosting.Native;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class CallSupportTests
{
    [Fact]
    public void Each_named_call_has_a_row_that_agrees_with_its_handlers()
    {
        CallTable table = AllCalls.Table;
        string[] wrong = [.. Enumerable.Range(0, CallNames.Count).Where(IsWrong).Select(static number => CallNames.Of(number))];
        Assert.True(wrong.Length == 0, $"Correct the rows of {string.Join(' ', wrong)}");

        bool IsWrong(int number) => table.SupportOf(number).HasHandlers != table.HasHandler(number)
            || (table.SupportOf(number) == CallSupport.Newer && !CallNames.Of(number).StartsWith("number ", StringComparison.Ordinal));
    }
}
