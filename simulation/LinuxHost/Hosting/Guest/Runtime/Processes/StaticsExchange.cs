using System.Reflection;
using System.Reflection.Emit;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>A second set of values for the <see cref="ProcessFields"/>, which starts as a copy of the current ones.</summary>
internal sealed class StaticsExchange
{
    private static readonly FieldInfo[] Fields =
    [
        .. from owner in ProcessFields.All
           let type = typeof(object).Assembly.GetType(owner.Type, throwOnError: true)!
           from name in owner.Fields
           select type.GetField(name, BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)!,
    ];

    private static readonly Action<object?[], long[]> ExchangeAll = Compile();

    private readonly object?[] _references = new object?[Fields.Length];
    private readonly long[] _numbers = new long[Fields.Length];

    /// <summary>Numbers and flags start at zero.</summary>
    public StaticsExchange()
    {
        for (int i = 0; i < Fields.Length; i++)
        {
            _references[i] = Fields[i].GetValue(null);
        }
    }

    /// <summary>The saved value of a field that holds a reference.</summary>
    public ref object? this[string field] => ref _references[IndexOf(field)];

    public ref long Number(string field) => ref _numbers[IndexOf(field)];

    /// <summary>Stores the saved values in the fields, and saves those that the fields had.</summary>
    public void Exchange() => ExchangeAll(_references, _numbers);

    private static int IndexOf(string field) => Array.FindIndex(Fields, known => known.Name == field);

    // The exchange happens twice in each step, so reflection would be too slow.
    private static Action<object?[], long[]> Compile()
    {
        var method = new DynamicMethod("Exchange", null, [typeof(object[]), typeof(long[])], typeof(object).Module, skipVisibility: true);
        ILGenerator il = method.GetILGenerator();
        for (int i = 0; i < Fields.Length; i++)
        {
            bool isNumber = Fields[i].FieldType.IsPrimitive;
            OpCode array = isNumber ? OpCodes.Ldarg_1 : OpCodes.Ldarg_0;
            il.Emit(array);
            il.Emit(OpCodes.Ldc_I4, i);
            il.Emit(OpCodes.Ldsfld, Fields[i]);
            il.Emit(isNumber ? OpCodes.Conv_I8 : OpCodes.Nop);

            il.Emit(array);
            il.Emit(OpCodes.Ldc_I4, i);
            il.Emit(isNumber ? OpCodes.Ldelem_I8 : OpCodes.Ldelem_Ref);
            il.Emit(isNumber && Fields[i].FieldType != typeof(long) ? OpCodes.Conv_I4 : OpCodes.Nop);
            il.Emit(OpCodes.Stsfld, Fields[i]);

            il.Emit(isNumber ? OpCodes.Stelem_I8 : OpCodes.Stelem_Ref);
        }

        il.Emit(OpCodes.Ret);
        return method.CreateDelegate<Action<object?[], long[]>>();
    }
}
