namespace OrdinaryLibrary;

/// <summary>Has code for failures, which a test may not reach.</summary>
public sealed class Relay(Func<Task> send)
{
    public int Connections { get; private set; }

    public async Task SendAsync()
    {
        try
        {
            await send();
        }
        catch (IOException)
        {
            Reconnect();
        }
    }

    private void Reconnect() => Connections++;
}
