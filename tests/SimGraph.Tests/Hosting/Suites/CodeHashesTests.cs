using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Driver.Results;
using SimGraph.Hosting.Model.Programs;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>
/// Edits an assembly of a third party. The nightly ApplicationTests edits the sources of a service, and compares findings.
/// </summary>
public sealed class CodeHashesTests : IDisposable
{
    private readonly ModuleDefinition _module = ModuleDefinition.ReadModule(typeof(Microsoft.Extensions.Logging.ILogger).Assembly.Location);

    private TypeDefinition Levels => _module.GetType("Microsoft.Extensions.Logging.LogLevel");

    private TypeDefinition Extensions => _module.GetType("Microsoft.Extensions.Logging.LoggerExtensions");

    public void Dispose() => _module.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void An_edited_instruction_changes_exactly_the_runs_that_have_executed_its_method(int seed)
    {
        MethodDefinition[] methods = [.. _module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody)];
        MethodDefinition[] edited = [.. methods.Where((_, index) => index % 5 == seed)];
        CodeHashes before = Hashes();

        foreach (MethodDefinition method in edited)
        {
            Instruction chosen = method.Body.Instructions[method.MetadataToken.ToInt32() % method.Body.Instructions.Count];
            (chosen.OpCode, chosen.Operand) = chosen.Operand switch
            {
                string text => (chosen.OpCode, (object?)$"{text}!"),
                Instruction => (chosen.OpCode, chosen),
                FieldReference => (chosen.OpCode, Levels.Fields[1]),
                MethodDefinition => (chosen.OpCode == OpCodes.Call ? OpCodes.Callvirt : OpCodes.Call, chosen.Operand),
                _ => (OpCodes.Break, null),
            };
        }

        CodeHashes after = Hashes();
        IEnumerable<int> changed = methods.Select(MethodNumber.Of).Where(one => before.Of(new([one], [])) != after.Of(new([one], [])));
        Assert.Equal(edited.Select(MethodNumber.Of).Distinct().Order(), changed.Distinct().Order());
        Assert.Equal(before.Declarations, after.Declarations);
    }

    [Fact]
    public void Whatever_reflection_can_find_changes_all_runs()
    {
        Action[] edits =
        [
            () => Levels.Fields[1].Constant = 77,
            () => Extensions.Methods[0].Parameters[0].Name = "renamed",
            () => Extensions.Methods[0].CustomAttributes.Clear(),
            () => Extensions.Methods.Add(new("Apply", MethodAttributes.Private, _module.TypeSystem.Void)),
            () => Extensions.Interfaces.Add(new(_module.GetType("Microsoft.Extensions.Logging.ILogger"))),
            () => _module.Types.Add(new("Shop", "Handler", TypeAttributes.NotPublic)),
            () => _module.Resources.Add(new EmbeddedResource("schema.sql", ManifestResourceAttributes.Public, [1])),
        ];
        HashSet<string> hashes = [Hashes().Declarations];

        Assert.All(edits, edit =>
        {
            edit();
            Assert.True(hashes.Add(Hashes().Declarations));
        });
    }

    [Theory]
    [InlineData("<PayAsync>d__3", "<PayAsync>d__4", true)]
    [InlineData("<>c__DisplayClass3_0.<Map>b__3_1", "<>c__DisplayClass4_0.<Map>b__4_1", true)]
    [InlineData("<Map>b__3_1", "<Map>b__3_2", false)]
    [InlineData("<Map>b__1", "<Map>b__2", false)]
    public void A_generated_name_survives_a_new_method_above_it(string one, string other, bool isSame) =>
        Assert.Equal(isSame, MethodNumber.WithoutPositions(one) == MethodNumber.WithoutPositions(other));

    private CodeHashes Hashes() => new([_module], new HashSet<string>());
}
