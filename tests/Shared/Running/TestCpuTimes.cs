using System.Globalization;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Tests.Running;

/// <summary>
/// Writes a line with the CPU seconds and the name of each test. Child processes count, also the warm ones that tests share.
/// That time cannot be divided among concurrent tests, so they run one at a time.
/// </summary>
internal sealed class TestCpuTimes(string file) : IDisposable
{
    /// <summary>Names the folder that receives a file for each test project.</summary>
    public const string Variable = "TEST_CPU_TIMES";

    private readonly SemaphoreSlim _turn = new(1);
    private readonly CpuClock _clock = new(countsChildren: true);
    private readonly StreamWriter _lines = new(file) { AutoFlush = true };
    private TimeSpan _counted;

    public static TestCpuTimes? FromEnvironment()
    {
        if (Environment.GetEnvironmentVariable(Variable) is not [_, ..] folder)
        {
            return null;
        }

        // A test process that a test starts would overwrite the file.
        Environment.SetEnvironmentVariable(Variable, null);
        return new(Path.Join(Directory.CreateDirectory(folder).FullName, $"{typeof(TestCpuTimes).Assembly.GetName().Name}.tsv"));
    }

    /// <summary>The time since the previous test counts too, because fixtures are created then.</summary>
    public async ValueTask<TimeSpan> MeasureAsync(string name, Func<ValueTask<TimeSpan>> test)
    {
        await _turn.WaitAsync(CancellationToken.None);
        try
        {
            TimeSpan duration = await test();
            TimeSpan used = _clock.Measure() - _counted;
            _counted += used;
            await _lines.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"{used.TotalSeconds:F2}\t{name}"));
            return duration;
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose()
    {
        _lines.Dispose();
        _turn.Dispose();
    }
}
