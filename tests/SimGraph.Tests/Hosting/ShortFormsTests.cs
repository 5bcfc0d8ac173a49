using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class ShortFormsTests
{
    [Fact]
    public void Each_method_of_a_library_gets_the_instructions_and_offsets_that_Cecil_gives_it()
    {
        using var module = ModuleDefinition.ReadModule(typeof(Uri).Assembly.Location);
        MethodDefinition[] methods = [.. module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody)];
        Assert.NotEmpty(methods);
        Assert.All(methods, static one => Assert.Equal(After(MethodBodyRocks.OptimizeMacros, one), After(ShortForms.UseShortForms, one)));
    }

    private static (int Offset, Code Code)[] After(Action<MethodBody> shorten, MethodDefinition method)
    {
        method.Body.SimplifyMacros();
        shorten(method.Body);
        return [.. method.Body.Instructions.Select(static one => (one.Offset, one.OpCode.Code))];
    }
}
