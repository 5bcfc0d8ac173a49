using System.Globalization;
using System.Reflection;
using Xunit.v3;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>
/// Writes the CPU seconds of each test to the folder <c>TEST_CPU_TIMES</c>, as <c>TestCpuTimes</c> does in the other projects. The tests
/// here already run one at a time.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class RecordCpuTimeAttribute : BeforeAfterTestAttribute
{
    private static readonly string? Output = CreateOutput();

    private TimeSpan _before;

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => _before = Environment.CpuUsage.TotalTime;

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (Output is not null)
        {
            TimeSpan used = Environment.CpuUsage.TotalTime - _before;
            File.AppendAllText(Output, string.Create(CultureInfo.InvariantCulture, $"{used.TotalSeconds:F2}\t{test.TestDisplayName}\n"));
        }
    }

    private static string? CreateOutput()
    {
        if (Environment.GetEnvironmentVariable("TEST_CPU_TIMES") is not [_, ..] folder)
        {
            return null;
        }

        string file = Path.Join(Directory.CreateDirectory(folder).FullName, $"{Assembly.GetExecutingAssembly().GetName().Name}.tsv");
        File.WriteAllText(file, "");
        return file;
    }
}
