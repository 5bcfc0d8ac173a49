using System.Globalization;
using System.Reflection;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>
/// Finds the source line of the await at which a state machine is suspended. Reads the program's original files, whose states are the same
/// as those of rewritten copies.
/// </summary>
/// <param name="program">The path of the assembly that contains <c>Main</c>.</param>
internal sealed class AwaitLines(string program) : IDisposable
{
    private const string StateField = AsyncFrame.StateField;

    private readonly Dictionary<Assembly, ModuleDefinition?> _modules = [];

    /// <summary>Returns the file and line as a stack trace shows them, or an empty string without symbols.</summary>
    public string Of(AsyncFrame frame) =>
        Find(frame) is var (file, line) ? string.Create(CultureInfo.InvariantCulture, $" in {file}:line {line}") : string.Empty;

    /// <summary>Returns null without symbols.</summary>
    public (string File, int Line)? Find(AsyncFrame frame) => frame.Address == 0 ? OfStateMachine(frame.State)
        : frame.Locate() is { } place && place.GetFileName() is { } file ? (file, place.GetFileLineNumber()) : null;

    private (string File, int Line)? OfStateMachine(object stateMachine)
    {
        Type type = stateMachine.GetType();
        string name = (type.IsGenericType ? type.GetGenericTypeDefinition() : type).FullName!.Replace('+', '/');
        MethodDefinition? method = ModuleOf(type)?.GetType(name)?.Methods.FirstOrDefault(static one => one.Name == "MoveNext");
        object? state = Members.Read(stateMachine, StateField);
        Instruction? store = method?.Body.Instructions.FirstOrDefault(instruction => Equals(StateStoredBy(instruction), state));
        SequencePoint? point = store is null ? null
            : method!.DebugInformation.SequencePoints.LastOrDefault(one => !one.IsHidden && one.Offset <= store.Offset);
        return point is null ? null : (point.Document.Url, point.StartLine);
    }

    public void Dispose()
    {
        foreach (ModuleDefinition? module in _modules.Values)
        {
            module?.Dispose();
        }
    }

    // Before an await suspends, it stores its number: ldc.i4, dup, stloc, stfld.
    private static int? StateStoredBy(Instruction store) =>
        store is { OpCode.Code: Code.Stfld, Operand: FieldReference { Name: StateField }, Previous.Previous.Previous: { } load }
            ? load.OpCode.Code switch
            {
                >= Code.Ldc_I4_0 and <= Code.Ldc_I4_8 => load.OpCode.Code - Code.Ldc_I4_0,
                Code.Ldc_I4_S or Code.Ldc_I4 => Convert.ToInt32(load.Operand, CultureInfo.InvariantCulture),
                _ => null,
            }
            : null;

    private ModuleDefinition? ModuleOf(Type type)
    {
        if (!_modules.TryGetValue(type.Assembly, out ModuleDefinition? module))
        {
            string path = Path.Join(Path.GetDirectoryName(program), type.Module.ScopeName);
            bool isCandidate = File.Exists(Path.ChangeExtension(path, ".pdb")) || !StackText.IsFramework(type.Module.ScopeName);
            _modules[type.Assembly] = module = isCandidate && File.Exists(path) ? Read(path) : null;
        }

        return module;
    }

    private static ModuleDefinition? Read(string path)
    {
        try
        {
            return ModuleDefinition.ReadModule(path, new ReaderParameters
            {
                SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
                ThrowIfSymbolsAreNotMatching = false,
            });
        }
        catch (Exception exception) when (exception is BadImageFormatException or IOException or InvalidOperationException)
        {
            // Unreadable symbols only cost the line numbers.
            return null;
        }
    }
}
