// The state machine of the workload lin-kv.

package main

const (
	temporarilyUnavailable = 11
	keyDoesNotExist        = 20
	preconditionFailed     = 22
)

type command struct {
	Type  string `json:"type"`
	Key   int    `json:"key,omitempty"`
	Value int    `json:"value,omitempty"`
	From  int    `json:"from,omitempty"`
	To    int    `json:"to,omitempty"`
}

type store map[int]int

func refusal(code int) fields {
	return fields{"type": "error", "code": code}
}

// apply returns the body of the reply.
func (s store) apply(c command) fields {
	switch value, exists := s[c.Key]; {
	case c.Type == "write":
		s[c.Key] = c.Value
	case !exists:
		return refusal(keyDoesNotExist)
	case c.Type == "read":
		return fields{"type": "read_ok", "value": value}
	case value != c.From:
		return refusal(preconditionFailed)
	default:
		s[c.Key] = c.To
	}
	return fields{"type": c.Type + "_ok"}
}
