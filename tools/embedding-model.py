"""Downloads a BERT model of sentence-transformers, and writes it as GGUF for llama.cpp.

Usage: embedding-model.py OWNER/MODEL FILE

The proofs use this. llama.cpp's own converter is not in its conda-forge package, and needs PyTorch.
"""

import base64
import json
import sys
from pathlib import Path

import gguf
from huggingface_hub import hf_hub_download
from safetensors.numpy import load_file


def add_word_pieces(out: gguf.GGUFWriter, tokenizer: dict) -> list[str]:
    """Returns the tokens. llama.cpp marks the start of a word, where BERT marks the rest."""
    ids = tokenizer["model"]["vocab"]
    out.add_tokenizer_model("bert")
    tokens = []
    for token in sorted(ids, key=ids.get):
        if token.startswith("[") and token.endswith("]"):
            tokens.append(token)
        elif token.startswith("##"):
            tokens.append(token[2:])
        else:
            tokens.append("▁" + token)
    return tokens


def add_unigrams(out: gguf.GGUFWriter, tokenizer: dict) -> list[str]:
    """Returns the tokens of a multilingual model."""
    tokens, scores = map(list, zip(*tokenizer["model"]["vocab"]))
    out.add_tokenizer_model("t5")
    out.add_token_scores(scores)
    out.add_precompiled_charsmap(base64.b64decode(tokenizer["normalizer"]["precompiled_charsmap"]))
    out.add_add_space_prefix(True)
    out.add_remove_extra_whitespaces(True)
    out.add_bos_token_id(tokens.index("<s>"))
    out.add_eos_token_id(tokens.index("</s>"))
    out.add_unk_token_id(tokens.index("<unk>"))
    out.add_pad_token_id(tokens.index("<pad>"))
    out.add_add_bos_token(True)
    out.add_add_eos_token(True)
    return tokens


def convert(model: str, file: str) -> None:
    config = json.loads(Path(hf_hub_download(model, "config.json")).read_bytes())
    tokenizer = json.loads(Path(hf_hub_download(model, "tokenizer.json")).read_bytes())
    weights = load_file(hf_hub_download(model, "model.safetensors"))

    out = gguf.GGUFWriter(file, "bert")
    out.add_block_count(config["num_hidden_layers"])
    out.add_context_length(config["max_position_embeddings"])
    out.add_embedding_length(config["hidden_size"])
    out.add_feed_forward_length(config["intermediate_size"])
    out.add_head_count(config["num_attention_heads"])
    out.add_layer_norm_eps(config["layer_norm_eps"])
    out.add_token_type_count(config["type_vocab_size"])
    out.add_causal_attention(False)
    out.add_pooling_type(gguf.PoolingType.MEAN)

    multilingual = isinstance(tokenizer["model"]["vocab"], list)
    tokens = add_unigrams(out, tokenizer) if multilingual else add_word_pieces(out, tokenizer)
    types = [gguf.TokenType.NORMAL] * len(tokens)
    for special in tokenizer["added_tokens"]:
        types[special["id"]] = gguf.TokenType.CONTROL
    out.add_token_list(tokens)
    out.add_token_types(types)

    names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.BERT, config["num_hidden_layers"])
    for name, tensor in weights.items():
        if name.startswith("pooler.") or name.endswith("position_ids"):
            continue
        if "word_embeddings" in name:
            tensor = tensor[: len(tokens)]  # the rest is padding
        out.add_tensor(names.get_name(name, try_suffixes=(".weight", ".bias")), tensor)
    out.write_header_to_file()
    out.write_kv_data_to_file()
    out.write_tensors_to_file()
    out.close()


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    convert(sys.argv[1], sys.argv[2])
