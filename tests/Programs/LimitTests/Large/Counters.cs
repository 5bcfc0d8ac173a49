namespace Large;

/// <summary>Shared fields with many distinct writes. The race detector tells writes apart by their field and their line.</summary>
public sealed class Counters
{
    private int _a, _b, _c, _d, _e, _f, _g, _h, _i, _j;
    private int _resets;

    public int Increment() => _a++ + _b++ + _c++ + _d++ + _e++ + _f++ + _g++ + _h++ + _i++ + _j++;

    /// <summary>The first caller makes 110 writes, while the second only waits.</summary>
    public async Task ResetOnceAsync()
    {
        if (Interlocked.Increment(ref _resets) > 1)
        {
            await Task.Delay(TimeSpan.FromSeconds(20));
            return;
        }

        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 1;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 2;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 3;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 4;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 5;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 6;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 7;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 8;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 9;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 10;
        _a = _b = _c = _d = _e = _f = _g = _h = _i = _j = 11;
    }
}
