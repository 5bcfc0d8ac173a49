using System.Linq.Expressions;
using SimGraph.Hosting.Guest.Running;
using SimGraph.Hosting.Guest.Runtime.Reuse;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>An exception belongs to the simulator if it began there. Here, a compiled expression is the program.</summary>
public sealed class SimulatorErrorsTests
{
    [Fact]
    public void An_error_that_a_program_has_caught_is_found_among_its_own()
    {
        Exception error = ThrownBy(() => FailInSimulator());
        Assert.Same(error, SimulatorErrors.Find([ThrownBy(() => Guid.Parse("own")), error], verdict: null));
    }

    [Fact]
    public void An_error_that_no_program_has_seen_counts_only_if_it_ended_the_run()
    {
        Exception error = Assert.ThrowsAny<Exception>(FailInSimulator);
        Assert.Null(SimulatorErrors.Find([error], Violation.OfUnhandled(new TimeoutException(), "api", "failed")));
        Assert.Same(error, SimulatorErrors.Find([error], Violation.OfUnhandled(error, "api", "failed")));
    }

    [Fact]
    public void What_the_runtime_would_also_throw_belongs_to_the_program() =>
        Assert.Null(SimulatorErrors.Find([ThrownBy(() => new ProcessArrayPool<byte>().Return(new byte[3], false))], verdict: null));

    private static void FailInSimulator() => new ProgramPatcher(null!).Patch("program.dll");

    // The constant prevents a tail call, which would remove the frame.
    private static Exception ThrownBy(Expression<Action> program) => Assert.ThrowsAny<Exception>(
        Expression.Lambda<Func<object>>(Expression.Block(program.Body, Expression.Constant("done"))).Compile());
}
