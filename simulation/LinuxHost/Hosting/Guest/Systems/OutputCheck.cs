using SimGraph.Posix;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Forwards output, and fails the run if it contains <see cref="HostedSystem.ForbiddenOutput"/>.</summary>
internal sealed class OutputCheck(World world, IReadOnlyList<string> forbidden, IProgramOutput next) : IProgramOutput
{
    public void Write(TimeSpan time, string machine, bool isError, string text)
    {
        next.Write(time, machine, isError, text);
        if (forbidden.Any(word => text.Contains(word, StringComparison.Ordinal)))
        {
            world.Fail(new Violation(ViolationClass.Safety, "hosted.forbidden-output", $"{machine} reports a defect: {text}")
            {
                Machine = machine,
            }.WithException(ExceptionText.TypeIn(text), text));
        }
    }
}
