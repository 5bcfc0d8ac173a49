namespace SimGraph.HostedServices;

/// <summary>Has work that ends long before the exit, but perhaps after its disposal.</summary>
internal sealed class LateWriter(bool awaitsWork) : IAsyncDisposable
{
    private readonly Task _work = WriteAsync();

    public static async Task UseAsync(bool awaitsWork)
    {
        await new LateWriter(awaitsWork).DisposeAsync();
        await Task.Delay(TimeSpan.FromSeconds(5));
    }

    public ValueTask DisposeAsync() => new(awaitsWork ? _work : Task.CompletedTask);

    private static async Task WriteAsync()
    {
        await Task.Delay(200);
        await File.WriteAllTextAsync("late.txt", "late");
    }
}
