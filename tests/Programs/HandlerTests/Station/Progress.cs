using System.Threading.Channels;

namespace Station;

/// <summary>Work that reports to its request, and expects that the request may have ended.</summary>
public static class Progress
{
    public static async Task FollowAsync()
    {
        var steps = Channel.CreateUnbounded<int>();
        _ = ReportAsync(steps.Writer);
        await Task.Delay(120);
        steps.Writer.Complete();
    }

    private static async Task ReportAsync(ChannelWriter<int> steps)
    {
        try
        {
            await Task.Delay(5);
            await steps.WriteAsync(1);
        }
        catch (Exception gone) when (gone is ChannelClosedException or OperationCanceledException)
        {
            // No client reads the progress any more.
        }
    }
}
