using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using SimGraph.Simulation.Exploration;
using Xunit.v3;

namespace SimGraph;

/// <summary>
/// Writes a line with the CPU seconds, the class and the name of each test to a file in the folder <c>TEST_CPU_TIMES</c>. Child processes
/// count, and so does the creation of fixtures. That time cannot be divided among concurrent tests, so Tiers.targets runs one at a time.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class RecordCpuTimeAttribute : BeforeAfterTestAttribute
{
    public const string Variable = "TEST_CPU_TIMES";

    private static readonly Lazy<TimeFile?> Output = new(TimeFile.FromEnvironment);

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => _ = Output.Value;

    public override void After(MethodInfo methodUnderTest, IXunitTest test) => Output.Value?.Add(test);

    private sealed class TimeFile(string path)
    {
        /// <summary>A reading of the clock takes milliseconds. So tests that end sooner than this count toward the next line.</summary>
        private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

        private readonly CpuClock _clock = new(countsChildren: true);
        private long _writtenAt = Stopwatch.GetTimestamp();
        private TimeSpan _counted;

        public static TimeFile? FromEnvironment()
        {
            if (Environment.GetEnvironmentVariable(Variable) is not [_, ..] folder)
            {
                return null;
            }

            // A test process that a test starts would overwrite the file.
            Environment.SetEnvironmentVariable(Variable, null);
            string path = Path.Join(Directory.CreateDirectory(folder).FullName, $"{Assembly.GetEntryAssembly()!.GetName().Name}.tsv");
            File.WriteAllText(path, "");
            return new(path);
        }

        public void Add(IXunitTest test)
        {
            if (Stopwatch.GetElapsedTime(_writtenAt) < Interval)
            {
                return;
            }

            TimeSpan used = _clock.Measure() - _counted;
            _counted += used;
            _writtenAt = Stopwatch.GetTimestamp();
            string seconds = used.TotalSeconds.ToString("F2", CultureInfo.InvariantCulture);
            File.AppendAllText(path, $"{seconds}\t{test.TestCase.TestClass.TestClassSimpleName}\t{test.TestDisplayName}\n");
        }
    }
}
