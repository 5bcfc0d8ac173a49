namespace SimulatedTests1;

/// <summary>Hands out increasing numbers to any thread.</summary>
/// <param name="saved">The number that was last saved. No higher one has been handed out.</param>
/// <param name="save">Stores a number durably.</param>
internal sealed class Sequence(int saved, Action<int> save)
{
    private readonly Lock _lock = new();
    private int _last = saved;

    public int Next()
    {
        lock (_lock)
        {
            save(_last + 1);
            return ++_last;
        }
    }
}
