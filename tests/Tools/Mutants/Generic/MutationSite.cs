using Mono.Cecil.Cil;

namespace SimGraph.Soak.Tools.Mutants.Generic;

internal readonly record struct MutationSite(MutationOperator Operator, Instruction At);
