using Xunit;

namespace Kiosk;

public sealed class ThreadTests
{
    private int _visitors;

    // The bug: the increment is not atomic.
    [Fact]
    public async Task Two_visitors_are_counted()
    {
        await Task.WhenAll(Task.Run(() => _visitors++), Task.Run(() => _visitors++));
        Assert.Equal(2, _visitors);
    }

    [Fact]
    public void The_printer_stops()
    {
        var printer = new Printer();
        printer.Start();
        printer.Stop();
        Assert.True(printer.IsStopped);
    }
}
